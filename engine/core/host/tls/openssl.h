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
    bool isAvailable() const { return m_isAvailable; }

    using Byte = unsigned char;
    using Key = std::unique_ptr<void, void (*)(void*)>; ///< An owning pointer to an OpenSSL key (EVP_PKEY).
    /// Parses a PEM private key. Returns nullptr if it is invalid or encrypted, and never prompts for a password.
    Key readPrivateKey(std::string_view pem) const;

    int (*keyHasType)(const void*, const char*) = nullptr;
    void* (*newDigestContext)() = nullptr;
    void (*freeDigestContext)(void*) = nullptr;
    const void* (*digestByName)(const char*) = nullptr;
    int (*digestSignInit)(void*, void**, const void*, void*, void*) = nullptr;
    int (*digestSign)(void*, Byte*, std::size_t*, const Byte*, std::size_t) = nullptr;
    /// Clears the thread's OpenSSL error queue. Otherwise Qt would attribute leftover errors to its next connection.
    void (*clearErrors)() = nullptr;

private:
    OpenSsl();
    template <class Function> void resolveSymbol(Function& function, const char* name)
    {
        function = reinterpret_cast<Function>(m_library.resolve(name));
        m_isAvailable = m_isAvailable && function != nullptr;
    }

    using PasswordCallback = int (*)(char*, int, int, void*);
    void* (*m_newMemoryBio)(const void*, int) = nullptr;
    int (*m_freeBio)(void*) = nullptr;
    void* (*m_readKey)(void*, void**, PasswordCallback, void*) = nullptr;
    void (*m_freeKey)(void*) = nullptr;
    QLibrary m_library;
    bool m_isAvailable = true;
};

} // namespace halab::tls
