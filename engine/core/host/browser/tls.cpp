// TLS stubs for the browser build, which has no TLS support. Lab hosts without certificates use plain text instead (see
// HostSpec).

#include "host/tls/tls.h"

#include "host/tls/rsa_signature.h"

#include <memory>
#include <string>
#include <utility>

namespace halab::tls {

class ClientContext { };
class ServerContext { };

namespace {

std::unexpected<Error> tlsUnsupportedError()
{
    return fail(ErrorKind::Unsupported, "tls: a browser's page cannot speak TLS by itself");
}

Call failHandshake(Clock& clock, HandshakeCallback done)
{
    struct PendingFailure final : Pending {
        Timer timer;
    };
    auto call = std::make_unique<PendingFailure>();
    call->timer = clock.after(Duration::zero(), [done = std::move(done)] { done(tlsUnsupportedError()); });
    return call;
}

} // namespace

/// Returns a dummy TLS client context for the browser build, which does not support TLS. Always succeeds, because
/// clients create a context even if they never use TLS.
Result<std::shared_ptr<const ClientContext>> makeClientContext(ClientOptions /*options*/)
{
    return std::make_shared<const ClientContext>();
}

Result<std::shared_ptr<const ServerContext>> makeServerContext(ServerOptions /*options*/)
{
    return tlsUnsupportedError();
}

Call connect(Clock& clock, std::unique_ptr<Stream> /*plain*/, std::shared_ptr<const ClientContext> /*context*/,
    const std::string& /*host*/, Duration /*timeout*/, HandshakeCallback done)
{
    return failHandshake(clock, std::move(done));
}

Call accept(Clock& clock, std::unique_ptr<Stream> /*plain*/, std::shared_ptr<const ServerContext> /*context*/,
    Duration /*timeout*/, HandshakeCallback done)
{
    return failHandshake(clock, std::move(done));
}

Result<std::string> signRsa(std::string_view /*pem*/, const char* /*digest*/, std::string_view /*text*/)
{
    return tlsUnsupportedError();
}

} // namespace halab::tls
