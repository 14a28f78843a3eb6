// Requests of remote write: as a message, as a message in snappy, and sent to a Prometheus, which lives on from input to
// input, so that what is stored meets what comes; it is made anew now and then, to stay small.

#include "base/compression.h"
#include "fuzz/fuzz.h"
#include "host/http/client.h"
#include "host/world.h"
#include "prometheus/remote/write_request.h"
#include "prometheus/server.h"

using namespace halab;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t messageBytesMax = 1024 * 1024;

struct Prometheus {
    std::unique_ptr<World> world = makeSimulatedWorld();
    Host& host = world->addHost(
        {.name = "p", .publishedPorts = {}, .mountedFiles = {{"prometheus.yml", "global: {scrape_interval: 1h}\n"}}});
    Host& student = world->addHost({.name = "student"});
    http::Client client{student};
    std::unique_ptr<Node> server;
    int asked = 0;

    Prometheus()
    {
        prometheus::Options options{prometheus::defaultRelease()};
        options.webListenAddresses = {":9090"};
        options.enableRemoteWriteReceiver = true;
        options.features = {"exemplar-storage"};
        server = prometheus::makeServer(host, options);
        fuzz::require(server->start().has_value());
    }

    int write(std::string body)
    {
        http::ClientRequest request;
        request.method = "POST";
        request.url = *parseUrl("http://p:9090/api/v1/write");
        request.body = std::move(body);
        int status = 0;
        const auto call = client.send(std::move(request), [&](const auto& answer) { status = answer ? answer->status : -1; });
        world->runUntil([&] { return status != 0; }, 20s);
        ++asked;
        return status;
    }
};

bool isWithin(std::string_view part, std::string_view whole)
{
    return part.empty() || (part.data() >= whole.data() && part.data() + part.size() <= whole.data() + whole.size());
}

bool fits(prometheus::RemoteSlice slice, std::size_t size) { return std::size_t{slice.first} + slice.count <= size; }

void checkMessage(std::string_view bytes)
{
    const auto request = prometheus::readWriteRequest(bytes);
    if (!request)
        return fuzz::require(!request.error().message.empty());
    for (const auto& [name, value] : request->labels)
        fuzz::require(isWithin(name, bytes) && isWithin(value, bytes));
    for (const auto& series : request->series) {
        fuzz::require(fits(series.labels, request->labels.size()) && fits(series.samples, request->samples.size()));
        fuzz::require(fits(series.exemplars, request->exemplars.size()));
    }
    for (const auto& exemplar : request->exemplars)
        fuzz::require(fits(exemplar.labels, request->labels.size()));
}

} // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string_view bytes(reinterpret_cast<const char*>(data), size);
    checkMessage(bytes);
    if (const auto plain = unsnappy(bytes, messageBytesMax))
        checkMessage(*plain);
    static std::unique_ptr<Prometheus> node;
    if (!node || node->asked > 500)
        node = std::make_unique<Prometheus>();
    for (const std::string& body : {std::string(bytes), snappy(bytes)}) {
        const int status = node->write(body);
        fuzz::require(status == 204 || status == 400 || status == 500);
    }
    return 0;
}
