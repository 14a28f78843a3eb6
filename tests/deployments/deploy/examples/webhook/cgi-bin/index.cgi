#!/bin/sh
# Takes the place of your pager while you try things: prints every notification.
cat >&2
echo >&2
printf 'Content-Type: text/plain\r\n\r\nok\n'
