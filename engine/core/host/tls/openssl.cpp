#include "host/tls/openssl.h"

namespace halab::tls {

const OpenSsl& OpenSsl::get()
{
    static const OpenSsl instance;
    return instance;
}

OpenSsl::OpenSsl()
    : m_library(QStringLiteral("crypto"), 3)
{
    resolveSymbol(keyHasType, "EVP_PKEY_is_a");
    resolveSymbol(newDigestContext, "EVP_MD_CTX_new");
    resolveSymbol(freeDigestContext, "EVP_MD_CTX_free");
    resolveSymbol(digestByName, "EVP_get_digestbyname");
    resolveSymbol(digestSignInit, "EVP_DigestSignInit");
    resolveSymbol(digestSign, "EVP_DigestSign");
    resolveSymbol(clearErrors, "ERR_clear_error");
    resolveSymbol(m_newMemoryBio, "BIO_new_mem_buf");
    resolveSymbol(m_freeBio, "BIO_free");
    resolveSymbol(m_readKey, "PEM_read_bio_PrivateKey");
    resolveSymbol(m_freeKey, "EVP_PKEY_free");
}

OpenSsl::Key OpenSsl::readPrivateKey(std::string_view pem) const
{
    const std::unique_ptr<void, int (*)(void*)> buffer(
        m_newMemoryBio(pem.data(), static_cast<int>(pem.size())), m_freeBio);
    const auto noPassword = [](char*, int, int, void*) { return -1; };
    return {m_readKey(buffer.get(), nullptr, noPassword, nullptr), m_freeKey};
}

} // namespace halab::tls
