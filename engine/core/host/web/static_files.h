#pragma once

// Serves the files of one folder over HTTP. Never serves files outside the folder, directory listings or dotfiles.
//
// A precompressed variant ("halab.wasm.br", "halab.wasm.gz") is sent instead of a file if the browser accepts its
// encoding. Nothing is compressed on the fly.

#include "host/disk.h"
#include "host/http/server.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace halab::web {

class StaticFiles {
public:
    /// Limits memory use when an entire class opens the page at once. A file of at least `largeFileBytes` counts as
    /// large. Once `inFlightBytesMax` bytes of large files are being sent, further large files wait in a queue.
    static constexpr std::size_t largeFileBytes = 256 * 1024, inFlightBytesMax = 48 * 1024 * 1024;

    /// Creates a handler that serves the files in `folder`. The files may change while they are served. `disk` must
    /// outlive this object.
    StaticFiles(const Disk& disk, std::string folder);

    /// Serves GET and HEAD requests, and rejects all other methods.
    void serve(const http::Request& request, const http::Responder& responder) const;

private:
    /// A file or one of its precompressed variants.
    struct FileVariant {
        std::string path, encoding;
        RealFile metadata;
    };
    /// A response whose body has yet to be read from `path`.
    struct PendingResponse {
        http::Responder responder;
        http::Response response;
        std::string path;
    };
    class SendQueue;

    /// Selects the Brotli, gzip or uncompressed copy of the file `name`, in that order of preference. Skips compressed
    /// copies that `acceptEncoding` does not allow. Returns std::nullopt if no suitable copy exists.
    std::optional<FileVariant> findVariant(const std::string& name, const std::string& acceptEncoding) const;

    const Disk& m_disk;
    std::string m_folder;
    std::shared_ptr<SendQueue> m_sendQueue;
};

/// Returns the Content-Type for a file name's extension.
std::string_view contentTypeOfFile(std::string_view name);

/// Returns true if an Accept-Encoding header lists `encoding` with a non-zero quality. The wildcard "*" is ignored.
bool acceptsEncoding(std::string_view acceptEncoding, std::string_view encoding);

} // namespace halab::web
