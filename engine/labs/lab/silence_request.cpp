#include "lab/silence_request.h"

#include "base/json.h"
#include "base/rfc3339.h"

namespace halab::lab {

http::Request makeSilenceRequest(const NewSilence& silence)
{
    json::Writer body;
    body.beginObject().key("matchers").beginArray();
    for (const auto& matcher : silence.matchers) {
        body.beginObject().field("name", matcher.name()).field("value", matcher.value());
        body.field("isRegex", matcher.isRegex()).field("isEqual", matcher.isEqual()).endObject();
    }
    body.endArray();
    body.field("startsAt", formatRfc3339Milli(silence.startsAt)).field("endsAt", formatRfc3339Milli(silence.endsAt));
    body.field("createdBy", silence.createdBy).field("comment", silence.comment).endObject();
    http::Request request;
    request.method = "POST";
    request.path = "/api/v2/silences";
    request.headers = {{"Content-Type", "application/json"}};
    request.body = body.take();
    return request;
}

} // namespace halab::lab
