#pragma once

#include "base/result.h"
#include "host/disk.h"
#include "host/outbound/client_config.h"
#include "host/tls/tls.h"

#include <memory>
#include <string>

namespace halab::outbound {

/// The text itself, or the file's as it is; empty where neither is set.
Result<std::string> readText(const Disk& disk, const ValueOrFile& text);

/// A tls_config's files as a context of TLS. They are read each time it is asked for, so that new certificates count
/// without a reload; the context is made anew only when they changed.
class TlsFiles {
public:
    /// Errors as the original's: `unable to load specified CA cert F: open F: no such file or directory`.
    Result<std::shared_ptr<const tls::ClientContext>> context(const Disk& disk, const TlsConfig& config);

private:
    std::string m_contents; ///< of all files
    std::shared_ptr<const tls::ClientContext> m_context;
};

} // namespace halab::outbound
