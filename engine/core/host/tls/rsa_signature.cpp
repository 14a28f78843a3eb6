#include "host/tls/rsa_signature.h"

#include "host/tls/openssl.h"

#include <memory>

namespace halab::tls {

namespace {

std::unexpected<Error> invalidKeyError(std::string message)
{
    return fail(ErrorKind::InvalidInput, std::move(message));
}

} // namespace

Result<std::string> signRsa(std::string_view pem, const char* digest, std::string_view text)
{
    constexpr std::size_t keyBytesMax = 1024 * 1024;
    if (!pem.contains("-----BEGIN ") || pem.size() > keyBytesMax)
        return invalidKeyError("invalid key: Key must be a PEM encoded PKCS1 or PKCS8 key");
    if (pem.contains("-----BEGIN EC PRIVATE KEY-----"))
        return invalidKeyError("x509: failed to parse private key (use ParseECPrivateKey instead for this key format)");
    const auto& openSsl = OpenSsl::get();
    if (!openSsl.isAvailable())
        return fail(ErrorKind::Unsupported, "signing needs OpenSSL 3 (libcrypto.so.3), which is not installed");
    const std::unique_ptr<const OpenSsl, void (*)(const OpenSsl*)> errorQueueGuard(
        &openSsl, [](const OpenSsl* library) { library->clearErrors(); });
    const auto key = openSsl.readPrivateKey(pem);
    if (!key)
        return invalidKeyError("x509: failed to parse private key: it is damaged, or has a password");
    if (openSsl.keyHasType(key.get(), "RSA") != 1)
        return invalidKeyError("key is not a valid RSA private key");

    const std::unique_ptr<void, void (*)(void*)> context(openSsl.newDigestContext(), openSsl.freeDigestContext);
    const auto* bytes = reinterpret_cast<const OpenSsl::Byte*>(text.data());
    std::size_t size = 0;
    std::string signature;
    if (openSsl.digestSignInit(context.get(), nullptr, openSsl.digestByName(digest), nullptr, key.get()) == 1 &&
        openSsl.digestSign(context.get(), nullptr, &size, bytes, text.size()) == 1) {
        signature.resize(size);
        if (openSsl.digestSign(
                context.get(), reinterpret_cast<OpenSsl::Byte*>(signature.data()), &size, bytes, text.size()) == 1) {
            signature.resize(size);
            return signature;
        }
    }
    return invalidKeyError("crypto/rsa: message too long for RSA key size");
}

} // namespace halab::tls
