#pragma once

// Access to the parts of OpenSSL 3 that Qt does not expose: signatures, and key types that Qt does not know.

#include <QLibrary>

#include <cstddef>
#include <memory>
#include <string_view>

namespace halab::tls {

/// Function pointers into libcrypto. They are resolved on first use, as Qt does for TLS, because few nodes need them.
class OpenSsl {
public:
    static const OpenSsl& get();
    /// Returns whether the library and all required functions were found.
    bool isComplete() const { return m_isComplete; }

    using Bytes = unsigned char;
    using Key = std::unique_ptr<void, void (*)(void*)>; ///< an EVP_PKEY
    /// Parses a PEM private key. Returns nullptr if it is invalid or encrypted, and never prompts for a password.
    Key readPrivateKey(std::string_view pem) const;

    int (*isKeyOf)(const void*, const char*) = nullptr;
    void* (*newContext)() = nullptr;
    void (*freeContext)(void*) = nullptr;
    const void* (*digestNamed)(const char*) = nullptr;
    int (*beginSigning)(void*, void**, const void*, void*, void*) = nullptr;
    int (*sign)(void*, Bytes*, std::size_t*, const Bytes*, std::size_t) = nullptr;
    /// Clears the thread's error queue, whose entries Qt would otherwise blame on its next connection.
    void (*clearErrors)() = nullptr;

private:
    OpenSsl();
    template <class Function> void find(Function& function, const char* name)
    {
        function = reinterpret_cast<Function>(m_library.resolve(name));
        m_isComplete = m_isComplete && function != nullptr;
    }

    using Password = int (*)(char*, int, int, void*);
    void* (*m_newBuffer)(const void*, int) = nullptr;
    int (*m_freeBuffer)(void*) = nullptr;
    void* (*m_readKey)(void*, void**, Password, void*) = nullptr;
    void (*m_freeKey)(void*) = nullptr;
    QLibrary m_library;
    bool m_isComplete = true;
};

} // namespace halab::tls
