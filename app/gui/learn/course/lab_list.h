#pragma once

// The window's single list of labs: the course, the user's own labs, and labs received from a class. It changes at run
// time, so query it when needed, store ids instead of indexes, or connect to changed().

#include "base/result.h"
#include "gui/learn/course/lab_info.h"

#include <QMap>
#include <QObject>

#include <optional>

namespace halab::lab {
class LabBundle;
}

namespace halab::app {

class LabList : public QObject {
    Q_OBJECT

public:
    /// The maximum number of stored labs received from a teacher. Beyond this limit, the oldest labs are deleted.
    static constexpr qsizetype classLabsMax = 50;

    /// Loads the list of labs. The course's labs are read from `labsFolder`.
    explicit LabList(const QString& labsFolder, QObject* parent = nullptr);

    const CourseInfo& course() const { return m_combinedCourse; }
    /// Returns all labs: first the labs received in a class, then the user's own labs, then the course's labs.
    const QList<LabInfo>& labs() const { return m_labs; }
    /// Finds a lab by id, or else by folder name.
    std::optional<LabInfo> find(const QString& name) const;
    /// Finds a lab by its folder, for example to identify the running lab. The `id` in lab.yaml is not unique enough
    /// for that.
    std::optional<LabInfo> findByFolder(const QString& folder) const;
    /// Returns the 31 in "exercise 7 of 31": the number of labs with the same origin as `lab`. Exercises and challenges
    /// are counted separately.
    int countInCategory(const LabInfo& lab) const;

    /// Writes a lab to the subfolder `name` of the user's own labs folder, overwriting existing files.
    Result<LabInfo> addOwnLab(const QString& name, const lab::LabBundle& lab);
    /// Stores a lab received from a class. The new lab replaces an earlier lab of the same name, and the student's
    /// progress is kept. `name` must be 1 to 120 lowercase letters, digits, dashes and dots. The lab's id is
    /// classLabId(name).
    Result<LabInfo> addClassLab(const QString& name, const lab::LabBundle& lab);
    static QString classLabId(const QString& name) { return QStringLiteral("class.") + name; }
    /// Deletes the folder of `lab`, which must be one of the user's own labs or a lab received from a teacher. The
    /// stored progress is retained.
    Status remove(const LabInfo& lab);

    /// Replaces the course with the named labs, in the given order, and hides the user's own labs. Each name is looked
    /// up first in `packedFolder`, then in the course. A lab from `packedFolder` gets the id "packed.NAME". Returns the
    /// names that were not found.
    QStringList restrictTo(const QStringList& names, const QString& packedFolder = {}, const QString& title = {});

    /// Rescans the folders and emits changed() if needed. On the desktop, this also happens every two seconds.
    void refresh();

Q_SIGNALS:
    void changed();

private:
    /// A lab's metadata, with the fingerprint that its folder had when it was read.
    struct CachedLab {
        QString fingerprint;
        LabInfo lab;
    };

    bool scanFolders();
    void rebuildAndNotify();
    Result<LabInfo> loadAddedLab(const QString& folder);

    CourseInfo m_baseCourse; ///< The course itself, without the user's own labs and the labs received from a teacher.
    /// True if restrictTo() has limited the list to a given course. The user's own labs are then not listed.
    bool m_isRestricted = false;
    /// The cached entries for the user's own labs and the labs received from a teacher, by folder.
    QMap<QString, CachedLab> m_cache;
    QString m_ownLabsWarning;
    /// The base course, extended with chapters for the user's own labs and for the labs received from a teacher.
    CourseInfo m_combinedCourse;
    QList<LabInfo> m_labs;
};

} // namespace halab::app
