#include "host/web/static_files.h"

#include "base/ascii.h"
#include "base/text.h"
#include "base/url.h"

#include <algorithm>
#include <array>
#include <deque>
#include <utility>

namespace halab::web {

namespace {

using StringViewPair = std::pair<std::string_view, std::string_view>;

constexpr std::array<StringViewPair, 16> contentTypesByExtension{
    {{"html", "text/html; charset=utf-8"}, {"js", "text/javascript; charset=utf-8"},
        {"mjs", "text/javascript; charset=utf-8"}, {"css", "text/css; charset=utf-8"}, {"wasm", "application/wasm"},
        {"json", "application/json"}, {"map", "application/json"}, {"webmanifest", "application/manifest+json"},
        {"txt", "text/plain; charset=utf-8"}, {"svg", "image/svg+xml"}, {"png", "image/png"}, {"jpg", "image/jpeg"},
        {"ico", "image/x-icon"}, {"woff2", "font/woff2"}, {"ttf", "font/ttf"}, {"pdf", "application/pdf"}}};

/// The supported content encodings and their file name suffixes, in order of preference. The last entry is the
/// uncompressed file.
constexpr std::array<StringViewPair, 3> encodingSuffixes{{{"br", ".br"}, {"gzip", ".gz"}, {"", ""}}};

/// The Content-Security-Policy for WebAssembly pages. It allows eval, because WebAssembly programs and their glue code
/// generate code at run time. All resources must come from this server.
constexpr char wasmContentPolicy[] = "default-src 'self' 'unsafe-inline' 'unsafe-eval' data: blob:; object-src 'none'; "
                                     "base-uri 'self'; form-action 'none'; frame-ancestors 'self'";

/// Converts a URL path into a file name relative to the folder. Returns std::nullopt if it is invalid or forbidden.
std::optional<std::string> requestedFileName(std::string_view path)
{
    if (!path.starts_with('/') || !isPercentEncoded(path))
        return std::nullopt;
    auto name = percentDecode(path.substr(1));
    if (name.empty() || name.ends_with('/'))
        name += "index.html";
    const auto isForbiddenSegment = [](const std::string& part) {
        return part.empty() || part.starts_with('.') ||
            std::ranges::any_of(part, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\\'; });
    };
    return std::ranges::any_of(splitAt(name, '/'), isForbiddenSegment) ? std::nullopt : std::optional(name);
}

/// Returns an ETag made of the size and modification time, or an empty string if the time is unknown.
std::string entityTagOf(const RealFile& file)
{
    if (isZero(file.modifiedAt))
        return {};
    return '"' + std::to_string(file.bytes) + '-' + std::to_string(unixNanoseconds(file.modifiedAt)) + '"';
}

} // namespace

/// Queues the responses for large files, to limit the bytes in flight.
class StaticFiles::SendQueue : public std::enable_shared_from_this<SendQueue> {
public:
    explicit SendQueue(const Disk& disk)
        : m_disk(disk)
    {
    }

    void enqueue(PendingResponse pending)
    {
        m_waiting.push_back(std::move(pending));
        drain();
    }

    void send(PendingResponse pending, std::function<void()> onSent) const
    {
        auto bytes = m_disk.read(pending.path);
        if (!bytes)
            pending.response = http::plainErrorResponse(500, "This file cannot be read.\n");
        else
            pending.response.body = std::move(*bytes);
        pending.responder.send(std::move(pending.response), std::move(onSent));
    }

private:
    void drain()
    {
        if (std::exchange(m_isDraining, true))
            return;
        while (!m_waiting.empty() && m_inFlightBytes < inFlightBytesMax) {
            auto pending = std::move(m_waiting.front());
            m_waiting.pop_front();
            if (!pending.responder.isOpen())
                continue;
            const auto bytes = m_disk.size(pending.path).value_or(0);
            m_inFlightBytes += bytes;
            send(std::move(pending), [weak = weak_from_this(), bytes] {
                if (const auto self = weak.lock()) {
                    self->m_inFlightBytes -= bytes;
                    self->drain();
                }
            });
        }
        m_isDraining = false;
    }

    const Disk& m_disk;
    std::deque<PendingResponse> m_waiting;
    std::uint64_t m_inFlightBytes = 0;
    bool m_isDraining = false;
};

StaticFiles::StaticFiles(const Disk& disk, std::string folder)
    : m_disk(disk)
    , m_folder(std::move(folder))
    , m_sendQueue(std::make_shared<SendQueue>(disk))
{
}

/// Picks the first existing variant that the client accepts: Brotli, gzip, then the plain file. Returns std::nullopt if
/// there is none. Follows symbolic links only if they stay inside the served folder.
std::optional<StaticFiles::FileVariant> StaticFiles::findVariant(
    const std::string& name, const std::string& acceptEncoding) const
{
    const auto folder = m_disk.follow(m_folder);
    if (!folder)
        return std::nullopt;
    for (const auto& [coding, extension] : encodingSuffixes) {
        if (!coding.empty() && !acceptsEncoding(acceptEncoding, coding))
            continue;
        auto real = m_disk.follow(m_folder + '/' + name + std::string(extension));
        if (real && real->isRegular && real->path.starts_with(folder->path + '/'))
            return FileVariant{.path = real->path, .encoding = std::string(coding), .metadata = *real};
    }
    return std::nullopt;
}

void StaticFiles::serve(const http::Request& request, const http::Responder& responder) const
{
    if (request.method != "GET" && request.method != "HEAD") {
        auto rejection = http::plainErrorResponse(405, "This server only gives files.\n");
        rejection.headers.set("Allow", "GET, HEAD");
        return responder.send(std::move(rejection));
    }
    const auto name = requestedFileName(request.path);
    const auto file = name ? findVariant(*name, request.headers.value("Accept-Encoding")) : std::nullopt;
    if (!file)
        return responder.send(http::plainErrorResponse(404, "There is no such page.\n"));
    http::Response response{.headers = {{"Content-Type", std::string(contentTypeOfFile(*name))},
                                {"Cache-Control", "no-cache"}, // cache, but revalidate on every use
                                {"Vary", "Accept-Encoding"}, {"X-Content-Type-Options", "nosniff"},
                                {"Content-Security-Policy", wasmContentPolicy}, {"Referrer-Policy", "same-origin"},
                                {"Cross-Origin-Resource-Policy", "same-origin"}},
        .body = {},
        .compression = http::Compression::Never};
    if (!file->encoding.empty())
        response.headers.set("Content-Encoding", file->encoding);
    if (const auto tag = entityTagOf(file->metadata); !tag.empty()) {
        response.headers.set("ETag", tag);
        if (request.headers.value("If-None-Match").contains(tag)) {
            response.status = 304;
            return responder.send(std::move(response));
        }
    }
    PendingResponse pending{.responder = responder, .response = std::move(response), .path = file->path};
    if (file->metadata.bytes < largeFileBytes)
        m_sendQueue->send(std::move(pending), {});
    else
        m_sendQueue->enqueue(std::move(pending));
}

std::string_view contentTypeOfFile(std::string_view name)
{
    const auto extension = lowerAscii(std::string(name.substr(std::min(name.rfind('.') + 1, name.size()))));
    const auto* const known = std::ranges::find(contentTypesByExtension, extension, &StringViewPair::first);
    return known == contentTypesByExtension.end() ? "application/octet-stream" : known->second;
}

bool acceptsEncoding(std::string_view acceptEncoding, std::string_view encoding)
{
    return std::ranges::any_of(splitAt(acceptEncoding, ','), [encoding](const std::string& item) {
        const auto parts = splitAt(item, ';');
        if (!equalIgnoringCase(trimmed(parts.front()), encoding))
            return false;
        const auto quality = parts.size() > 1 ? trimmed(parts[1]) : std::string_view("q=1");
        return !quality.starts_with("q=0") || quality.find_first_of("123456789") != std::string_view::npos;
    });
}

} // namespace halab::web
