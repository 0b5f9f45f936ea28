import { Module } from '@nestjs/common';
import { ServicesModule } from '../services.module.js';
import { PictureController } from './picture.controller.js';
import { Pictures } from './pictures.js';
import { UploadAdmission } from './upload-admission.js';

/** Takes and serves pictures. */
@Module({
  imports: [ServicesModule],
  controllers: [PictureController],
  providers: [Pictures, UploadAdmission],
  exports: [Pictures, UploadAdmission],
})
export class PicturesModule {}
