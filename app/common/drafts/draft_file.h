#pragma once

// Keeps unsaved work, such as an edited cluster or an open class, in a private file in the user's data folder. The
// window and the terminal both use it. Only remove() deletes the file, and callers use that only when the user has
// saved or discarded the work. A draft is locked while a process works on it, so that no other process takes it.

#include "base/result.h"

#include <QCborMap>
#include <QDateTime>
#include <QLockFile>
#include <QString>

#include <memory>
#include <vector>

namespace halab::app {

class DraftFile {
public:
    enum class Kind { Cluster, Class };

    /// Refers to the file at `path`, or to a new name if that is empty. The file is created by write().
    explicit DraftFile(Kind kind, const QString& path = {});

    /// Returns the drafts that no process has locked, newest first, and leaves them unlocked. Skips those that this
    /// release cannot read.
    static std::vector<std::unique_ptr<DraftFile>> findAbandoned(Kind kind);
    /// Locks a draft that findAbandoned() has returned. Fails if another process has taken, changed or removed it
    /// since.
    Status claim();

    const QCborMap& record() const { return m_record; }
    QDateTime writtenAt() const;
    /// Replaces the file atomically, unless it already holds `record`. Requires a new or a claimed draft.
    Status write(const QCborMap& record);
    /// Deletes the file. Requires a new or a claimed draft.
    void remove();

private:
    /// Returns false if another process or object holds the lock. A read-only folder has no locks, so it counts as
    /// free.
    bool lock();
    /// Returns the file's record, or an empty map if it is missing, damaged or of another version.
    QCborMap read() const;

    Kind m_kind;
    QString m_path;
    QLockFile m_lock;
    QCborMap m_record;
};

} // namespace halab::app
