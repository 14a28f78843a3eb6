#pragma once

// Connects through a SOCKS5 proxy (RFC 1928 and 1929). Error messages match golang.org/x/net/internal/socks.

#include "base/result.h"
#include "base/url.h"
#include "host/network.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace halab::http {

/// Performs the SOCKS5 handshake on a stream that is connected to the proxy. The proxy resolves the destination's name.
class SocksRequest : public std::enable_shared_from_this<SocksRequest> {
public:
    /// Receives the stream, now connected to the destination, or an error such as `socks connect tcp
    /// PROXY->DESTINATION: unknown error connection refused`.
    using Callback = std::function<void(Result<std::unique_ptr<Stream>>)>;

    SocksRequest(std::unique_ptr<Stream> stream, const Url& proxy, Endpoint place, Callback done);
    void begin();

private:
    /// The response that is expected next from the proxy.
    enum class Step { Method, Login, Reply };

    void received(std::string_view bytes);
    void ended(const std::optional<Error>& error);
    /// These consume one response from the buffer. They return false if it is still incomplete.
    bool readMethod();
    bool readLogin();
    bool readReply();
    void logIn();
    void ask();
    /// Calls the callback with the error, or with the stream if `errorMessage` is empty.
    void end(const std::string& fault);

    std::unique_ptr<Stream> m_stream;
    std::string m_user, m_password;
    bool m_hasUser;
    Endpoint m_place;
    Callback m_done;
    Step m_step = Step::Method;
    std::string m_buffer;
};

} // namespace halab::http
