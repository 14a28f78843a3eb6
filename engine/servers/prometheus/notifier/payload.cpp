#include "prometheus/notifier/payload.h"

#include "base/json.h"
#include "base/rfc3339.h"

namespace halab::prometheus {

std::string payloadV2(const std::vector<OutgoingAlert>& alerts)
{
    json::Writer out;
    out.beginArray();
    for (const OutgoingAlert& alert : alerts) {
        out.beginObject();
        if (!alert.annotations.empty())
            out.key("annotations").objectOf(alert.annotations);
        out.field("endsAt", formatRfc3339Milli(alert.endsAt));
        out.field("startsAt", formatRfc3339Milli(alert.startsAt));
        out.field("generatorURL", alert.generatorUrl);
        out.key("labels").objectOf(alert.labels);
        out.endObject();
    }
    out.endArray();
    return out.take();
}

std::string payloadV1(const std::vector<OutgoingAlert>& alerts)
{
    json::Writer out;
    out.beginArray();
    for (const OutgoingAlert& alert : alerts) {
        out.beginObject();
        out.key("labels").objectOf(alert.labels);
        out.key("annotations").objectOf(alert.annotations);
        out.field("startsAt", formatRfc3339Nano(alert.startsAt));
        out.field("endsAt", formatRfc3339Nano(alert.endsAt));
        out.field("generatorURL", alert.generatorUrl);
        out.endObject();
    }
    out.endArray();
    return out.take();
}

} // namespace halab::prometheus
