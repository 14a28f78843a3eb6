#pragma once

// The labs of a window: the course, one's own, and those that a class has sent. There is one list, and it changes while
// the window is open. So ask it when you need it, keep ids and not places, or follow changed().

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
    static constexpr qsizetype sentMax = 50; ///< those that were sent longest ago make room

    /// `labsFolder` holds the course.
    explicit LabList(const QString& labsFolder, QObject* parent = nullptr);

    const CourseInfo& course() const { return m_shown; }
    const QList<LabInfo>& labs() const { return m_labs; } ///< those of a class, one's own, the course
    /// By its id, or else by the name of its folder.
    std::optional<LabInfo> find(const QString& name) const;
    /// Which of them runs, for instance. What lab.yaml calls `id` does not tell.
    std::optional<LabInfo> inFolder(const QString& folder) const;
    /// The 31 of "exercise 7 of 31".
    int countBeside(const LabInfo& lab) const;

    /// Into the folder of one's own labs, as the folder `name`. Files that are there already are written over.
    Result<LabInfo> addOwn(const QString& name, const lab::LabBundle& lab);
    /// Keeps a lab that a class has sent, in place of an earlier one with that name, whose progress it takes over.
    /// `name` has 1 to 120 lowercase letters, digits, dashes and dots. The lab's id is sentId(name).
    Result<LabInfo> addSent(const QString& name, const lab::LabBundle& lab);
    static QString sentId(const QString& name) { return QStringLiteral("class.") + name; }
    /// Deletes the folder of a lab that is not of the course. Its progress stays.
    Status remove(const LabInfo& lab);

    /// From now on the course is these labs, in this order, and one's own are not shown. A name is that of a folder in
    /// `packedFolder` (its id is then "packed.NAME"), or else one of the course. Returns the names that it did not
    /// find.
    QStringList showOnly(const QStringList& names, const QString& packedFolder = {}, const QString& title = {});

    /// Reads what has changed in the folders. On a desktop it does so by itself, too, every two seconds.
    void refresh();

Q_SIGNALS:
    void changed();

private:
    /// A lab's folder when it was read.
    struct Read {
        QString stamp;
        LabInfo lab;
    };

    bool readFolders();
    void publish();
    Result<LabInfo> added(const QString& folder);

    CourseInfo m_course; ///< without the labs of the folders
    bool m_isChosen = false; ///< by showOnly()
    QMap<QString, Read> m_read; ///< by their folders
    QString m_trouble; ///< with the folder of own labs
    CourseInfo m_shown;
    QList<LabInfo> m_labs;
};

} // namespace halab::app
