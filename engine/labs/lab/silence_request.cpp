#include "lab/silence_request.h"

#include "base/json.h"
#include "base/rfc3339.h"

namespace halab::lab {

http::Request makeJsonPost(std::string_view path, std::string body)
{
    http::Request request;
    request.method = "POST";
    request.path = path;
    request.headers.add("Content-Type", "application/json");
    request.body = std::move(body);
    return request;
}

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
    return makeJsonPost("/api/v2/silences", body.take());
}

} // namespace halab::lab
