#include "host/web/static_files.h"

#include "base/ascii.h"
#include "base/text.h"
#include "base/url.h"

#include <algorithm>
#include <array>
#include <deque>
#include <utility>

namespace halab::web {

namespace static_files_detail {

using Pair = std::pair<std::string_view, std::string_view>;

constexpr std::array<Pair, 16> types{{{"html", "text/html; charset=utf-8"}, {"js", "text/javascript; charset=utf-8"},
    {"mjs", "text/javascript; charset=utf-8"}, {"css", "text/css; charset=utf-8"}, {"wasm", "application/wasm"},
    {"json", "application/json"}, {"map", "application/json"}, {"webmanifest", "application/manifest+json"},
    {"txt", "text/plain; charset=utf-8"}, {"svg", "image/svg+xml"}, {"png", "image/png"}, {"jpg", "image/jpeg"},
    {"ico", "image/x-icon"}, {"woff2", "font/woff2"}, {"ttf", "font/ttf"}, {"pdf", "application/pdf"}}};

/// In order of preference. The last entry is the uncompressed file.
constexpr std::array<Pair, 3> codings{{{"br", ".br"}, {"gzip", ".gz"}, {"", ""}}};

/// Allows eval, because WebAssembly programs and their glue code generate code at run time. All resources must come
/// from this server.
constexpr char programPolicy[] = "default-src 'self' 'unsafe-inline' 'unsafe-eval' data: blob:; object-src 'none'; "
                                 "base-uri 'self'; form-action 'none'; frame-ancestors 'self'";

http::Response sentence(int status, std::string text)
{
    return {.status = status,
        .headers = {{"Content-Type", "text/plain; charset=utf-8"}, {"X-Content-Type-Options", "nosniff"}},
        .body = std::move(text)};
}

/// Converts a URL path into a file name relative to the folder. Returns std::nullopt if it is invalid or forbidden.
std::optional<std::string> nameOf(std::string_view path)
{
    if (!path.starts_with('/') || !isPercentEncoded(path))
        return std::nullopt;
    auto name = percentDecode(path.substr(1));
    if (name.empty() || name.ends_with('/'))
        name += "index.html";
    const auto isHidden = [](const std::string& part) {
        return part.empty() || part.starts_with('.') ||
            std::ranges::any_of(part, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\\'; });
    };
    return std::ranges::any_of(splitAt(name, '/'), isHidden) ? std::nullopt : std::optional(name);
}

/// Returns an ETag made of the size and modification time, or an empty string if the time is unknown.
std::string tagOf(const RealFile& file)
{
    if (isZero(file.modifiedAt))
        return {};
    return '"' + std::to_string(file.bytes) + '-' + std::to_string(unixNanoseconds(file.modifiedAt)) + '"';
}

} // namespace static_files_detail

/// Queues the responses for large files, to limit the bytes in flight.
class StaticFiles::Turns : public std::enable_shared_from_this<Turns> {
public:
    explicit Turns(const Disk& disk)
        : m_disk(disk)
    {
    }

    void add(Answer answer)
    {
        m_waiting.push_back(std::move(answer));
        next();
    }

    void send(Answer answer, std::function<void()> taken) const
    {
        auto bytes = m_disk.read(answer.path);
        if (!bytes)
            answer.response = static_files_detail::sentence(500, "This file cannot be read.\n");
        else
            answer.response.body = std::move(*bytes);
        answer.responder.send(std::move(answer.response), std::move(taken));
    }

private:
    void next()
    {
        if (std::exchange(m_isAtIt, true))
            return;
        while (!m_waiting.empty() && m_underWay < underWayMax) {
            auto answer = std::move(m_waiting.front());
            m_waiting.pop_front();
            if (!answer.responder.isOpen())
                continue;
            const auto bytes = m_disk.size(answer.path).value_or(0);
            m_underWay += bytes;
            send(std::move(answer), [weak = weak_from_this(), bytes] {
                if (const auto self = weak.lock()) {
                    self->m_underWay -= bytes;
                    self->next();
                }
            });
        }
        m_isAtIt = false;
    }

    const Disk& m_disk;
    std::deque<Answer> m_waiting;
    std::uint64_t m_underWay = 0;
    bool m_isAtIt = false;
};

StaticFiles::StaticFiles(const Disk& disk, std::string folder)
    : m_disk(disk)
    , m_folder(std::move(folder))
    , m_turns(std::make_shared<Turns>(disk))
{
}

/// Symbolic links are followed only if they stay inside the folder.
std::optional<StaticFiles::File> StaticFiles::find(const std::string& name, const std::string& codings) const
{
    const auto folder = m_disk.follow(m_folder);
    if (!folder)
        return std::nullopt;
    for (const auto& [coding, ending] : static_files_detail::codings) {
        if (!coding.empty() && !takesCoding(codings, coding))
            continue;
        auto real = m_disk.follow(m_folder + '/' + name + std::string(ending));
        if (real && real->isRegular && real->path.starts_with(folder->path + '/'))
            return File{.path = real->path, .coding = std::string(coding), .real = *real};
    }
    return std::nullopt;
}

void StaticFiles::answer(const http::Request& request, const http::Responder& responder) const
{
    using namespace static_files_detail;
    if (request.method != "GET" && request.method != "HEAD") {
        auto refusal = sentence(405, "This server only gives files.\n");
        refusal.headers.set("Allow", "GET, HEAD");
        return responder.send(std::move(refusal));
    }
    const auto name = nameOf(request.path);
    const auto file = name ? find(*name, request.headers.value("Accept-Encoding")) : std::nullopt;
    if (!file)
        return responder.send(sentence(404, "There is no such page.\n"));
    http::Response response{.headers = {{"Content-Type", std::string(typeOfFile(*name))},
                                {"Cache-Control", "no-cache"}, // cache, but revalidate on every use
                                {"Vary", "Accept-Encoding"}, {"X-Content-Type-Options", "nosniff"},
                                {"Content-Security-Policy", programPolicy}, {"Referrer-Policy", "same-origin"},
                                {"Cross-Origin-Resource-Policy", "same-origin"}},
        .body = {},
        .compression = http::Compression::Never};
    if (!file->coding.empty())
        response.headers.set("Content-Encoding", file->coding);
    if (const auto tag = tagOf(file->real); !tag.empty()) {
        response.headers.set("ETag", tag);
        if (request.headers.value("If-None-Match").find(tag) != std::string::npos) {
            response.status = 304;
            return responder.send(std::move(response));
        }
    }
    Answer answer{.responder = responder, .response = std::move(response), .path = file->path};
    if (file->real.bytes < largeBytes)
        m_turns->send(std::move(answer), {});
    else
        m_turns->add(std::move(answer));
}

std::string_view typeOfFile(std::string_view name)
{
    const auto ending = lowerAscii(std::string(name.substr(std::min(name.rfind('.') + 1, name.size()))));
    const auto* const known = std::ranges::find(static_files_detail::types, ending, &static_files_detail::Pair::first);
    return known == static_files_detail::types.end() ? "application/octet-stream" : known->second;
}

bool takesCoding(std::string_view acceptEncoding, std::string_view coding)
{
    return std::ranges::any_of(splitAt(acceptEncoding, ','), [coding](const std::string& item) {
        const auto parts = splitAt(item, ';');
        if (!equalIgnoringCase(trimmed(parts.front()), coding))
            return false;
        const auto quality = parts.size() > 1 ? trimmed(parts[1]) : std::string_view("q=1");
        return !quality.starts_with("q=0") || quality.find_first_of("123456789") != std::string_view::npos;
    });
}

} // namespace halab::web
