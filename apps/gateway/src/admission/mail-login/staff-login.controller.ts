import { refuse, type Outcome, type Refusal } from '@floodgate/contracts';
import { Controller } from '@nestjs/common';
import { StaffLogins } from '../../identity/staff/staff-logins.js';
import { Operation, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { LoginFlow } from './login-flow.js';

/**
 * Staff and merchants log in with the code or the link in a mail. Every address gets its mail, and only the right code or link reveals
 * whether it is listed.
 */
@Controller()
export class StaffLoginController {
  constructor(
    private readonly logins: StaffLogins,
    private readonly flow: LoginFlow,
  ) {}

  @Operation('requestStaffLoginCode')
  async requestStaffLoginCode({ body, request }: Call<'requestStaffLoginCode'>): Promise<OperationResult> {
    if (!this.logins.isOn) return switchedOff();
    return await this.flow.sendCode(request, body, (mail) => this.logins.placeOf(mail));
  }

  @Operation('logInStaffWithCode')
  async logInStaffWithCode({ body, request }: Call<'logInStaffWithCode'>): Promise<OperationResult> {
    return this.logins.isOn ? this.start(await this.flow.useCode(request, body, 'staff')) : switchedOff();
  }

  @Operation('logInStaffWithLink')
  async logInStaffWithLink({ body, request }: Call<'logInStaffWithLink'>): Promise<OperationResult> {
    return this.logins.isOn ? this.start(await this.flow.useLink(request, body, 'staff')) : switchedOff();
  }

  @Operation('logOutStaff')
  async logOutStaff({ body }: Call<'logOutStaff'>): Promise<OperationResult> {
    return this.logins.isOn ? await this.logins.end(body.token, body.everywhere ?? false) : switchedOff();
  }

  private async start(proof: Outcome<{ mail: string }>): Promise<OperationResult> {
    return proof.ok ? await this.logins.start(proof.value.mail) : proof;
  }
}

const switchedOff = (): Refusal => refuse('NOT_FOUND', 'staff-login-off');
