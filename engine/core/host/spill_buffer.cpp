#include "host/spill_buffer.h"

#include <cerrno>
#include <cstring>

namespace halab {

void SpillBuffer::append(std::string_view bytes)
{
    const auto portions = m_newest.size() / memoryBytes;
    m_newest += bytes;
    if (m_newest.size() / memoryBytes > portions)
        spill();
}

void SpillBuffer::spill()
{
    if (!m_file) {
        m_file.reset(std::tmpfile());
        if (!m_file)
            return;
        (void)std::setvbuf(m_file.get(), nullptr, _IONBF, 0); // so that fwrite() reports a full disk
    }
    if (std::fseek(m_file.get(), static_cast<long>(m_fileBytes), SEEK_SET) != 0 ||
        std::fwrite(m_newest.data(), 1, m_newest.size(), m_file.get()) != m_newest.size())
        return;
    m_fileBytes += m_newest.size();
    m_newest.clear();
}

Result<std::string> SpillBuffer::contents() const
{
    std::string out;
    out.reserve(m_fileBytes + m_newest.size());
    out.resize(m_fileBytes);
    if (m_fileBytes > 0 &&
        (std::fseek(m_file.get(), 0, SEEK_SET) != 0 ||
            std::fread(out.data(), 1, m_fileBytes, m_file.get()) != m_fileBytes))
        return fail(ErrorKind::Io, std::string("read temporary file: ") + std::strerror(errno));
    out += m_newest;
    return out;
}

} // namespace halab
