#include "prometheus/remote/write_headers.h"

#include "base/ascii.h"
#include "base/media_type.h"
#include "base/text.h"

#include <algorithm>
#include <vector>

namespace halab::prometheus {

namespace {

constexpr std::string_view writeType = "application/x-protobuf";

Error unacceptable(std::string text)
{
    return {.kind = ErrorKind::Unsupported, .message = std::move(text), .file = {}};
}

/// Returns the protobuf message name in a Content-Type. As in Prometheus, spaces around parameters are not trimmed.
Result<std::string> messageNamed(const std::string& type)
{
    const auto parts = splitAt(type, ';');
    if (parts[0] != writeType)
        return tl::unexpected(unacceptable(
            "expected " + std::string(writeType) + " as the first (media) part, got " + type + " content-type"));
    for (std::size_t i = 1; i < parts.size(); ++i) {
        const auto pair = splitAt(parts[i], '=');
        if (pair.size() != 2)
            return tl::unexpected(unacceptable("as per https://www.rfc-editor.org/rfc/rfc9110#parameter expected "
                                               "parameters to be key-values, got " +
                parts[i] + " in " + type + " content-type"));
        if (pair[0] != "proto")
            continue;
        if (pair[1] == messageV1 || pair[1] == messageV2)
            return pair[1];
        return tl::unexpected(unacceptable("got " + type + " content type; unknown remote write protobuf message " +
            pair[1] + ", supported: " + std::string(messageV1) + ", " + std::string(messageV2)));
    }
    return std::string(messageV1);
}

} // namespace

Result<WriteProtocol> protocolOf(const http::Request& request, const Options& options)
{
    const auto type = trimSpace(request.headers.value("Content-Type"));
    if (!options.traits().forbidsBlindRemoteWrite) {
        // These Prometheus releases respond with 204 to a 2.0 message and store nothing. We reject it instead, like a
        // later release that accepts only 1.0.
        const auto parsed = parseMediaType(type);
        const auto name = parsed.parameters.find("proto");
        if (name == parsed.parameters.end() || name->second == messageV1)
            return WriteProtocol::V1;
        return tl::unexpected(unacceptable(name->second +
            " protobuf message is not accepted by this server; accepted [" + std::string(messageV1) + "]"));
    }
    const auto name = type.empty() ? Result<std::string>(std::string(messageV1)) : messageNamed(type);
    HALAB_TRY(name);
    if (std::ranges::find(options.acceptedMessages, *name) == options.acceptedMessages.end())
        return tl::unexpected(unacceptable(*name + " protobuf message is not accepted by this server; accepted [" +
            joined(options.acceptedMessages, " ") + "]"));
    const auto encoding = request.headers.value("Content-Encoding");
    if (!encoding.empty() && !equalIgnoringCase(encoding, "snappy"))
        return tl::unexpected(unacceptable(
            encoding + " encoding (compression) is not accepted by this server; only snappy is acceptable"));
    return *name == messageV2 ? WriteProtocol::V2 : WriteProtocol::V1;
}

} // namespace halab::prometheus
