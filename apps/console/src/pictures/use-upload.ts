import type { Refusal } from '@floodgate/client';
import { requestOf } from '@floodgate/contracts/api';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Output } from '../frame/api.js';
import { client } from '../frame/login.js';
import { Shared, useShared } from '../parts/shared.js';
import { uploadable } from './uploadable.js';

const uploads = new Shared(0);
const patienceMs = 90_000;

/** Whether a picture is on its way. A form that is saved now would lack it. */
export const useIsUploading = (): boolean => useShared(uploads) > 0;

export interface UploadError {
  fileName: string;
  reason: 'unreadable' | 'too-many' | Refusal;
}

export interface PictureList {
  urls: readonly string[];
  /** With 1, a new picture replaces the present one. */
  countMax: number;
  onChange: (urls: string[]) => void;
}

/** Uploads files one after the other, and adds each to the list as it is by then. */
export function useUpload(list: PictureList) {
  const newest = useRef<PictureList | null>(list);
  newest.current = list;
  useEffect(() => () => void (newest.current = null), []);
  const [waiting, setWaiting] = useState(0);
  const [errors, setErrors] = useState<UploadError[]>([]);
  const kept = ({ urls, countMax }: PictureList): readonly string[] => (countMax === 1 ? [] : urls);
  const isFull = (): boolean => newest.current !== null && kept(newest.current).length >= list.countMax;
  const addUrl = (url: string): void => {
    const now = newest.current;
    if (!now) return;
    const urls = [...new Set([...kept(now), url])];
    newest.current = { ...now, urls };
    now.onChange(urls);
  };
  const upload = async (file: File): Promise<UploadError['reason'] | null> => {
    if (isFull()) return 'too-many';
    const body = await uploadable(file);
    if (!body) return 'unreadable';
    const { method, url } = requestOf('uploadPicture', {});
    const response = await client.request<Output<'uploadPicture'>>(url, { method, body, timeoutMs: patienceMs });
    if (!response.ok) return response;
    if (isFull()) return 'too-many';
    addUrl(response.value.url);
    return null;
  };
  const addFiles = async (files: readonly File[]): Promise<void> => {
    setErrors([]);
    setWaiting((count) => count + files.length);
    uploads.value++;
    for (const file of files) {
      const reason = await upload(file).catch(() => 'unreadable' as const);
      if (reason) setErrors((known) => [...known, { fileName: file.name, reason }]);
      setWaiting((count) => count - 1);
    }
    uploads.value--;
  };
  return { addFiles, addUrl, waiting, errors };
}
