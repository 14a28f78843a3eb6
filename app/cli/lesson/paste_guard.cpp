#include "cli/lesson/paste_guard.h"

#include <array>
#include <poll.h>
#include <sys/ioctl.h>
#include <unistd.h>

namespace halab::app {

std::optional<char> PasteGuard::takeByte()
{
    constexpr int burstBytesMin = 256; // more than anybody types ahead
    if (int waiting = 0; !hasBytes() && ::ioctl(m_descriptor, FIONREAD, &waiting) == 0 && waiting >= burstBytesMin) {
        m_position = 0;
        m_bytes = readBurst(pasteBytesMax, std::chrono::milliseconds{200});
        if (m_bytes.size() > pasteBytesMax) {
            m_bytes = "\033[201~";
            m_hasRefused = m_isDiscarding = true;
        }
    }
    return hasBytes() ? std::optional(m_bytes[m_position++]) : std::nullopt;
}

void PasteGuard::discardSome()
{
    constexpr std::size_t bytesPerCallMax = 1024UL * 1024;
    m_isDiscarding = readBurst(bytesPerCallMax, std::chrono::milliseconds{500}).size() > bytesPerCallMax;
}

std::string PasteGuard::readBurst(std::size_t bytesMax, std::chrono::milliseconds pause) const
{
    std::string out;
    std::array<char, 4096> buffer{};
    pollfd input{.fd = m_descriptor, .events = POLLIN, .revents = 0};
    while (out.size() <= bytesMax && ::poll(&input, 1, int(pause.count())) > 0) {
        const auto count = ::read(m_descriptor, buffer.data(), buffer.size());
        if (count <= 0)
            break;
        out.append(buffer.data(), std::size_t(count));
    }
    return out;
}

} // namespace halab::app
