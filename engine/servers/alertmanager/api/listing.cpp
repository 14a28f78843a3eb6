#include "alertmanager/api/listing.h"

#include "alertmanager/api/api.h"

#include <optional>
#include <utility>

namespace halab::alertmanager::api {

DeferredResponse listInBatches(const ApiV2& api, std::function<BatchWriter()> makeWriter, ListResponseBuilder finish)
{
    return DeferredResponse(
        [&api, makeWriter = std::move(makeWriter), finish = std::move(finish), writer = json::Writer(),
            write = BatchWriter(), updates = -1]() mutable -> std::optional<http::Response> {
            if (std::exchange(updates, api.updates()) != api.updates()) {
                write = makeWriter();
                writer = {};
                writer.beginArray();
            }
            if (write(writer))
                return std::nullopt;
            writer.endArray();
            return finish(writer.take());
        });
}

DeferredResponse listAlerts(const ApiV2& api, const AlertStore& alerts,
    std::function<void(json::Writer&, const Alert&)> write, ListResponseBuilder finish)
{
    const auto makeWriter = [&alerts, write = std::move(write)]() -> BatchWriter {
        return [&alerts, write, last = std::optional<std::uint64_t>()](json::Writer& writer) mutable {
            const auto batch = alerts.some(last, itemsPerBatch);
            for (const auto& alert : batch)
                write(writer, *alert);
            if (!batch.empty())
                last = batch.back()->fingerprint();
            return batch.size() == itemsPerBatch;
        };
    };
    return listInBatches(api, makeWriter, std::move(finish));
}

} // namespace halab::alertmanager::api
