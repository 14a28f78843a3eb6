#pragma once

// An owning wrapper and small helpers for POSIX file descriptors.

#include <string>
#include <string_view>

namespace halab::loopback {

/// Owns a file descriptor, and closes it on destruction.
class Descriptor {
public:
    explicit Descriptor(int fd = -1)
        : m_fd(fd)
    {
    }
    ~Descriptor() { reset(); }
    Descriptor(Descriptor&& other) noexcept
        : m_fd(other.release())
    {
    }
    Descriptor& operator=(Descriptor&& other) noexcept
    {
        if (this != &other)
            reset(other.release());
        return *this;
    }

    int get() const { return m_fd; }
    explicit operator bool() const { return m_fd >= 0; }
    int release();
    void reset(int fd = -1);

private:
    int m_fd;
};

/// Writes all of `bytes` to `fd`, continuing after partial or interrupted writes. Returns false, with errno set, on
/// failure.
bool writeAll(int fd, std::string_view bytes);

/// Calls fsync() on the folder that contains `path`. The file's directory entry then survives a power failure, if the
/// file system supports that.
void syncFolderOf(const std::string& path);

/// Returns the message for an errno in Go's style: "address already in use".
std::string errnoText(int error);

} // namespace halab::loopback
