#include "prometheus/remote/write_headers.h"

#include "base/ascii.h"
#include "base/media_type.h"
#include "base/text.h"

#include <algorithm>
#include <vector>

namespace halab::prometheus {

namespace {

constexpr std::string_view remoteWriteMediaType = "application/x-protobuf";

Error unsupportedMediaError(std::string text)
{
    return {.kind = ErrorKind::Unsupported, .message = std::move(text), .file = {}};
}

/// Returns the protobuf message name in a Content-Type. As in Prometheus, spaces around parameters are not trimmed.
Result<std::string> parseProtoMessageName(const std::string& contentType)
{
    const auto parts = splitAt(contentType, ';');
    if (parts[0] != remoteWriteMediaType)
        return std::unexpected(unsupportedMediaError("expected " + std::string(remoteWriteMediaType) +
            " as the first (media) part, got " + contentType + " content-type"));
    for (std::size_t i = 1; i < parts.size(); ++i) {
        const auto pair = splitAt(parts[i], '=');
        if (pair.size() != 2)
            return std::unexpected(
                unsupportedMediaError("as per https://www.rfc-editor.org/rfc/rfc9110#parameter expected "
                                      "parameters to be key-values, got " +
                    parts[i] + " in " + contentType + " content-type"));
        if (pair[0] != "proto")
            continue;
        if (pair[1] == messageNameV1 || pair[1] == messageNameV2)
            return pair[1];
        return std::unexpected(
            unsupportedMediaError("got " + contentType + " content type; unknown remote write protobuf message " +
                pair[1] + ", supported: " + std::string(messageNameV1) + ", " + std::string(messageNameV2)));
    }
    return std::string(messageNameV1);
}

} // namespace

Result<WriteProtocol> detectWriteProtocol(const http::Request& request, const Options& options)
{
    const auto contentType = trimSpace(request.headers.value("Content-Type"));
    if (!options.traits().validatesRemoteWriteHeaders) {
        // These Prometheus releases respond with 204 to a 2.0 message and store nothing. We reject it instead, like a
        // later release that accepts only 1.0.
        const auto parsed = parseMediaType(contentType);
        const auto name = parsed.parameters.find("proto");
        if (name == parsed.parameters.end() || name->second == messageNameV1)
            return WriteProtocol::V1;
        return std::unexpected(unsupportedMediaError(name->second +
            " protobuf message is not accepted by this server; accepted [" + std::string(messageNameV1) + "]"));
    }
    const auto name =
        contentType.empty() ? Result<std::string>(std::string(messageNameV1)) : parseProtoMessageName(contentType);
    HALAB_TRY(name);
    if (!std::ranges::contains(options.acceptedMessages, *name))
        return std::unexpected(
            unsupportedMediaError(*name + " protobuf message is not accepted by this server; accepted [" +
                joined(options.acceptedMessages, " ") + "]"));
    const auto encoding = request.headers.value("Content-Encoding");
    if (!encoding.empty() && !equalIgnoringCase(encoding, "snappy"))
        return std::unexpected(unsupportedMediaError(
            encoding + " encoding (compression) is not accepted by this server; only snappy is acceptable"));
    return *name == messageNameV2 ? WriteProtocol::V2 : WriteProtocol::V1;
}

} // namespace halab::prometheus
