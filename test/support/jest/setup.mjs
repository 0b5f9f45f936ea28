// Nest's packages import each other in circles, which Jest's ES module linker does not handle well. So they are loaded here first, in
// this order.
import 'reflect-metadata';
import '@nestjs/common';
import '@nestjs/core';
