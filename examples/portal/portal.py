#!/usr/bin/env python3
"""A city's portal that sells one product and registers phones: portal.py SETTINGS.json (docs/spec/portal.md)

Its login believes any ID number, so it listens only on this machine. Replace Pages.log_in() with your login, and take_money() and
return_money() of orders.py with your payment service.
"""

import html
import http.server
import json
import pathlib
import re
import secrets
import sys
import threading
import time
import urllib.parse

from orders import NoAnswer, Offer, Orders, Refused, Row, ask

LOGIN_S = 1800
RETRY_S = 5
STATES = {"active": ("已承保", "Insured"), "pending": ("等待扣费", "Waits for the premium"), "ended": ("已终止", "Ended"),
          "lapsed": ("已失效", "Lapsed"), "refund_due": ("等待退费", "Refund due"), "refunded": ("已退费", "Refunded")}
STYLE = ("body{font:16px/1.5 sans-serif;max-width:32em;margin:auto;padding:1em}section{border:1px solid #bbb;border-radius:8px;"
         "padding:0 1em 1em;margin:1em 0}button,input{font:inherit;padding:.5em;margin:.2em 0}pre{white-space:pre-wrap}")


def yuan(fen: int) -> str:
    return f"¥{fen // 100:,}.{fen % 100:02}"


def masked(person: str) -> str:
    return "****" + html.escape(person[-4:])


class Portal(http.server.ThreadingHTTPServer):
    def __init__(self, settings_file: str) -> None:
        self.settings = json.loads(pathlib.Path(settings_file).read_text(encoding="utf-8"))
        self.orders = Orders(self.settings)
        self.lock = threading.Lock()  # one request or retry at a time
        super().__init__(("127.0.0.1", self.settings["port"]), Pages)
        self.retried = 0.0

    def run(self) -> None:
        self.orders.open()
        self.service_actions()
        self.serve_forever()

    def service_actions(self) -> None:
        if time.time() > self.retried + RETRY_S:
            with self.lock:
                self.orders.resume()
            self.retried = time.time()


class Pages(http.server.BaseHTTPRequestHandler):
    server: Portal
    login: Row
    timeout = 30

    def log_message(self, *_: object) -> None:
        """An address can hold a state, which must stay secret."""

    def do_GET(self) -> None:
        self.serve(urllib.parse.urlsplit(self.path).query)

    def do_POST(self) -> None:
        size = self.headers.get("Content-Length", "")
        if not re.fullmatch("[0-9]{1,4}", size):
            return self.send_error(400)
        self.serve(self.rfile.read(int(size)).decode(errors="replace"))

    def serve(self, query: str) -> None:
        if urllib.parse.urlsplit(self.path).path != "/":
            return self.send_error(404)
        self.orders = self.server.orders
        with self.server.lock:
            try:
                self.route(dict(urllib.parse.parse_qsl(query)))
            except Refused as why:
                self.problem(403, self.say("无法办理，请返回首页重试，或到医保局窗口办理。", f"Refused: {why}."))
            except NoAnswer as why:
                print(why, file=sys.stderr)
                self.problem(503, self.say("系统繁忙，请稍后再试，或到医保局窗口办理。", "Try again later, or ask at the bureau's counter."))

    def route(self, form: dict[str, str]) -> None:
        action = form.get("do") if self.command == "POST" else None
        if action and self.headers.get("Sec-Fetch-Site", "same-origin") != "same-origin":
            raise Refused("another site sent this form")
        if action == "login":
            return self.log_in(form.get("person", "").strip().upper())
        cookie = re.search(r"(?:^|; )portal=(\w+)", self.headers.get("Cookie", ""))
        logins = self.orders.sql("SELECT * FROM logins WHERE cookie = ? AND time > ?", cookie and cookie[1], time.time() - LOGIN_S)
        if not logins:
            return self.page(200, f'<form method="post" action="/"><label>{self.say("身份证号码", "ID number")} <input name="person"></label> '
                                  f'<button name="do" value="login">{self.say("测试登录", "Test login")}</button></form>')
        self.login = logins[0]
        if not action:
            return self.register(form) if "key" in form else self.page(200, self.home())
        if not secrets.compare_digest(form.get("token", "").encode(), self.login["token"].encode()):
            raise Refused("this form belongs to another login")
        if action == "phone":
            state = secrets.token_hex(16)
            self.orders.sql("UPDATE logins SET state = ? WHERE number = ?", state, self.login["number"])
            return self.redirect(f"{self.server.settings['phone']}/#/my?state={state}")
        if action in ("cash", "account"):
            self.orders.place(form.get("order", ""), self.login["person"], form.get("offer", ""), action == "account")
        elif action == "consent":
            self.orders.consent(form.get("order", ""), self.login["person"])
        elif action == "pay":
            self.orders.pay_directly(form.get("order", ""), self.login["person"])
        self.orders.resume()
        self.redirect("/")

    def log_in(self, person: str) -> None:
        if not re.fullmatch("[0-9]{17}[0-9X]", person):
            raise Refused("an ID number has 18 characters")
        cookie = secrets.token_hex(16)
        self.orders.sql("INSERT INTO logins (cookie, token, person, time) VALUES (?, ?, ?, ?)", cookie, secrets.token_hex(16), person, time.time())
        self.redirect("/", {"Set-Cookie": f"portal={cookie}; HttpOnly; SameSite=Lax"})

    def register(self, form: dict[str, str]) -> None:
        """Without the check of the state, a link with a stranger's key would open this person's data to the stranger."""
        state, number = self.login["state"], self.login["number"]
        if not state or not secrets.compare_digest(form.get("state", "").encode(), state.encode()):
            raise Refused("this browser did not begin the registration")
        self.orders.sql("UPDATE logins SET state = NULL WHERE number = ?", number)
        ask(self.orders.bureau, "/v1/phones", {"person": {"value": self.login["person"]}, "key": form["key"], "form": f"portal login {number}"})
        self.redirect(f"{self.server.settings['phone']}/#/my")

    def home(self) -> str:
        me, product = self.login["person"], self.orders.product()
        values, insurer = product["terms"]["values"], product["published"]["publisher_name"]
        deductibles = {one["id"]: one["amount"] for one in values["groups"]}
        terms = "".join(f"<li>{self.say(**one['name'])} · {self.say('限额', 'limit')} {yuan(one['limit'])} · "
                        f"{self.say('免赔额', 'deductible')} {yuan(deductibles.get(one['group'], 0))}</li>" for one in values["liabilities"])
        orders = self.orders.sql("SELECT * FROM orders WHERE ? IN (buyer, person)", me)
        return (self.form({"phone": self.say("登记这部手机", "Register this phone")})
                + "".join(self.card(one["person"], one["first"], one["last"], self.progress(one, insurer)) for one in orders)
                + f"<h2>{self.say(**values['name'])}</h2><ul>{terms}</ul><details><summary>{self.say('完整条款', 'All terms')}</summary>"
                + f"<pre>{html.escape(product['terms']['file'])}</pre></details>"
                + "".join(self.offer(one, insurer, values["premium_sources"]) for one in self.orders.offers(me, product)))

    def offer(self, one: Offer, insurer: str, sources: list[str]) -> str:
        buttons = {}
        if "cash" in sources:
            buttons["cash"] = self.say("同意并支付", "Agree and pay")
        if one.account in sources:
            buttons["account"] = self.say("同意并从我的医保个人账户扣费", "Agree and debit my personal account")
        consent = self.consent_text(insurer, one.consent_to) if one.giver == self.login["person"] else self.no_consent()
        return self.card(one.person, one.first, one.last, f"<p>{self.say('保费', 'Premium')} {yuan(one.fen)}</p>{consent}"
                         + self.form(buttons, order=secrets.token_hex(16), offer=one.name))

    def progress(self, order: Row, insurer: str) -> str:
        if order["step"] == "refused":
            return self.say("投保未成功，已付款项已退回。", f"Not insured; any payment was returned: {order['reason']}")
        if order["step"] != "done":
            return self.say("正在办理，请稍后刷新，无需重复下单。", "In progress. Reload later; do not order again.")
        policy = self.orders.policy(order)
        out = f"<p><b>{self.say(*STATES[policy['state']])}</b> {policy['from']} – {policy['to']}</p>"
        if order["reason"]:
            out += f"<p>{self.say('上一次操作未成功，未收取额外费用。', 'The last request failed, and cost nothing: ' + order['reason'])}</p>"
        if not order["has_consent"]:
            out += self.no_consent()
            if order["giver"] == self.login["person"]:
                out += self.consent_text(insurer, order["consent_to"]) + self.form({"consent": self.say("同意授权", "Consent")}, order=order["id"])
        if policy["state"] == "pending" and "pay_by" in policy and order["buyer"] == self.login["person"]:
            out += self.say(f"个人账户扣费未成功，请最迟于 {policy['pay_by']} 支付。", f"The debit was refused. Pay by {policy['pay_by']}.")
            out += self.form({"pay": f"{self.say('改用其他方式支付', 'Pay in another way')} {yuan(order['fen'])}"}, order=order["id"])
        return out

    def consent_text(self, insurer: str, last: str) -> str:
        return "<p>" + self.say(f"我同意{insurer}为办理理赔调阅被保险人的费用清单、病历摘要和相关材料，有效期至 {last}，可随时撤回。",
                                f"{insurer} may read the insured person's bills, clinical summaries and documents to pay claims, until {last}. "
                                "I can revoke this consent at any time.") + "</p>"

    def no_consent(self) -> str:
        return f"<p>{self.say('被保险人登录并授权后，方可理赔。', 'No claim is paid until the insured person logs in and consents.')}</p>"

    def card(self, person: str, first: str, last: str, content: str) -> str:
        return f"<section><h3>{masked(person)} · {first} – {last}</h3>{content}</section>"

    def form(self, buttons: dict[str, str], **hidden: str) -> str:
        fields = [f'<input type="hidden" name="{name}" value="{html.escape(value)}">' for name, value in {**hidden, "token": self.login["token"]}.items()]
        fields += [f'<button name="do" value="{action}">{label}</button> ' for action, label in buttons.items()]
        return f'<form method="post" action="/">{"".join(fields)}</form>'

    def say(self, zh: str, en: str) -> str:
        """As HTML, in the browser's language."""
        return html.escape(en if en and self.headers.get("Accept-Language", "").startswith("en") else zh)

    def problem(self, status: int, text: str) -> None:
        self.page(status, f'<p role="alert">{text}</p><a href="/">{self.say("返回首页", "Back")}</a>')

    def redirect(self, address: str, headers: dict[str, str] | None = None) -> None:
        self.page(303, "", {"Location": address, **(headers or {})})

    def page(self, status: int, content: str, headers: dict[str, str] | None = None) -> None:
        title = self.say("城市服务门户（示例）", "City portal (example)")
        body = (f'<!doctype html><html lang="{self.say("zh", "en")}"><meta name="viewport" content="width=device-width"><title>{title}</title>'
                f'<link rel="icon" href="data:,"><style>{STYLE}</style><main><h1>{title}</h1>{content}</main></html>').encode()
        self.send_response(status)
        for name, value in {"Content-Type": "text/html; charset=utf-8", "Content-Length": str(len(body)), "Cache-Control": "no-store",
                            "Referrer-Policy": "no-referrer", "X-Frame-Options": "DENY", **(headers or {})}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    portal = Portal(sys.argv[1])
    print(f"http://127.0.0.1:{portal.server_port}/", flush=True)
    portal.run()
