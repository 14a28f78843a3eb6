#pragma once

#include "classroom/saved_class.h"

#include <QLockFile>

#include <memory>
#include <optional>
#include <string>

namespace halab::app {

/// A crash-recovery copy of the open class, stored next to the settings and readable only by its owner. It is deleted
/// when the class is closed.
class ClassBackup {
public:
    static Status save(const std::string& json);
    static void remove();
    /// Returns the saved class, or std::nullopt if there is none from the last 14 hours or nobody had joined it.
    static std::optional<classroom::SavedClass> load(Time now);
    /// Tries to take the lock that marks the class as still running. Hold it while the class is open.
    static std::unique_ptr<QLockFile> acquireLock();
    /// Returns the saved state of a class that was interrupted. Returns std::nullopt if there is no backup from the
    /// last 14 hours, if nobody had joined, or if the process that hosts the class is still running.
    static std::optional<classroom::SavedClass> loadInterrupted();

private:
    static std::string path();
};

} // namespace halab::app
