import { useState } from 'preact/hooks';
import { useWrite } from '../../core';
import { common, Dialog, WriteButton, WriteState } from '../../ui';
import { my, type Request, sendRequest } from './own_key';
import { requestWords, signWords, words } from './words';

type Props = {
  request: Request;
  /** The phone signs the request for each. */
  ids: string[];
  question: string;
  about: string;
  effect: string;
  class?: string;
  onDone: () => void;
};

/** Says what will follow before the phone signs. */
export function RequestButton({ request, ids, question, about, effect, class: look = '', onDone }: Props) {
  const [isAsked, setAsked] = useState(false);
  const write = useWrite(my);
  const close = () => setAsked(false);
  const sign = () =>
    write.run(async (client) => {
      for (const id of ids) await sendRequest(client, request, id);
      close();
      onDone();
    });
  return (
    <>
      <button type="button" class={`button ${look}`} onClick={() => setAsked(true)}>
        {requestWords[request]}
      </button>
      {isAsked && (
        <Dialog title={question} onClose={close}>
          <p class="soft my-about">{about}</p>
          <p>{effect}</p>
          <WriteState write={write} />
          <div class="my-pair">
            <button type="button" class="button" onClick={(event) => event.currentTarget.closest('dialog')?.close()}>
              {write.busy ? common.close : request === 'review' ? common.cancel : words.keep}
            </button>
            <WriteButton write={write} class={request === 'review' ? 'main' : 'danger'} onClick={sign}>
              {signWords[request]}
            </WriteButton>
          </div>
        </Dialog>
      )}
    </>
  );
}
