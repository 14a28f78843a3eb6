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
class SocksHandshake : public std::enable_shared_from_this<SocksHandshake> {
public:
    /// Receives the stream, now connected to the destination, or an error such as `socks connect tcp
    /// PROXY->DESTINATION: unknown error connection refused`.
    using Callback = std::function<void(Result<std::unique_ptr<Stream>>)>;

    SocksHandshake(std::unique_ptr<Stream> stream, const Url& proxy, Endpoint destination, Callback done);
    void start();

private:
    /// The response that is expected next from the proxy.
    enum class Step { MethodSelection, LoginResult, ConnectReply };

    void onData(std::string_view bytes);
    void onClosed(const std::optional<Error>& error);
    /// readMethod(), readLogin() and readReply() each consume one proxy response from the buffer. They return false if
    /// the response is still incomplete.
    bool readMethod();
    bool readLogin();
    bool readReply();
    void sendCredentials();
    void sendConnectRequest();
    /// Calls the callback with the error, or with the stream if `errorMessage` is empty.
    void finish(const std::string& errorMessage);

    std::unique_ptr<Stream> m_stream;
    std::string m_user, m_password;
    bool m_hasUser;
    Endpoint m_destination;
    Callback m_done;
    Step m_step = Step::MethodSelection;
    std::string m_buffer;
};

} // namespace halab::http
