#include "prometheus/api/read_handler.h"

#include "base/compression.h"
#include "prometheus/api/answer.h"
#include "prometheus/remote/read_request.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

constexpr std::size_t readBytesMax = 32 * 1024 * 1024;
constexpr std::size_t readsMax = 10;            ///< --storage.remote.read-concurrent-limit
constexpr std::size_t readSamplesMax = 50'000'000; ///< --storage.remote.read-sample-limit

/// Labels that every series gets on its way out are no condition on what is stored.
std::vector<model::Matcher> withoutExternal(std::vector<model::Matcher> matchers, const model::Labels& external)
{
    std::erase_if(matchers, [&](const model::Matcher& matcher) {
        return matcher.type() == model::Matcher::Type::Equal && external.has(matcher.name())
            && external.get(matcher.name()) == matcher.value();
    });
    return matchers;
}

http::Response encoded(const Result<std::string>& message)
{
    if (!message)
        return plainError(400, message.error().message);
    http::Response response;
    response.headers = {{"Content-Encoding", "snappy"}, {"Content-Type", "application/x-protobuf"}};
    response.body = snappy(*message);
    return response;
}

} // namespace

ReadHandler::ReadHandler(Services& services) : m_services(services)
{
    const bool isRenamed = services.options.traits().isAtLeast(v3_5);
    services.metrics.collect("gauge",
        isRenamed ? "prometheus_remote_read_handler_queries" : "prometheus_api_remote_read_queries",
        isRenamed ? "The current number of remote read queries that are either in execution or queued on the handler."
                  : "The current number of remote read queries being executed or waiting.",
        {}, [this] {
            return std::vector<std::pair<exposition::LabelValues, double>>{
                {{}, static_cast<double>(m_encoding.size())}};
        });
}

void ReadHandler::handle(
    const http::Request& request, const model::Labels& externalLabels, std::function<void(http::Response)> done)
{
    if (m_encoding.size() >= readsMax)
        return done(plainError(503, "too many concurrent remote reads"));
    const auto body = unsnappy(request.body, readBytesMax);
    if (!body)
        return done(plainError(400, body.error().message));
    const auto wanted = readReadRequest(*body);
    if (!wanted)
        return done(plainError(wanted.error().kind == ErrorKind::Internal ? 500 : 400, wanted.error().message));
    if (!wanted->wantsSamples)
        return done(plainError(400, "server does not support any of the requested response types: [STREAMED_XOR_CHUNKS]; "
                                    "supported: map[SAMPLES:{}]"));
    auto selections = std::make_shared<std::vector<tsdb::Selection>>();
    for (const ReadQuery& query : wanted->queries)
        selections->push_back(
            m_services.head.select(withoutExternal(query.matchers, externalLabels), query.start, query.end));
    const auto answer = std::make_shared<http::Response>();
    const std::uint64_t id = m_next++;
    m_encoding[id] = runAside(
        m_services.host.clock(),
        [selections, answer, externalLabels] {
            *answer = encoded(writeReadResponse(*selections, externalLabels, readSamplesMax));
        },
        [this, id, answer, done = std::move(done)] {
            const auto finished = m_encoding.extract(id); // it is still calling
            done(std::move(*answer));
        });
}

} // namespace halab::prometheus
