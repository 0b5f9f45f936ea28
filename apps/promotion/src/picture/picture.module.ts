import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AuditLogModule } from '../audit-log/audit-log.module.js';
import { SaleEntity } from '../sale/sale.entity.js';
import { ShopModule } from '../shop/shop.module.js';
import { SwitchesModule } from '../switches/switches.module.js';
import { PictureDecoder } from './decode/picture-decoder.js';
import { OldPicturesJob } from './old-pictures.job.js';
import { PictureSizeStore } from './picture-size.store.js';
import { PictureController } from './picture.controller.js';
import { PictureStore } from './picture.store.js';
import { UnusedPicturesJob } from './unused-pictures.job.js';

/** Uploaded pictures: their sizes, and the removal of unused ones. */
@Module({
  imports: [TypeOrmModule.forFeature([SaleEntity]), AuditLogModule, ShopModule, SwitchesModule],
  controllers: [PictureController],
  providers: [OldPicturesJob, PictureDecoder, PictureSizeStore, PictureStore, UnusedPicturesJob],
})
export class PictureModule {}
