#pragma once

#include "base/result.h"

#include <QMap>
#include <QString>

namespace halab::app {

/// A teacher's speaker notes for an exercise, stored as Markdown with one section for each scene. A section's
/// heading is one of lab::Scene::noteKeys. A lab can ship notes in `notes.md`
/// next to lab.yaml. The user's edits are saved in their data folder and take precedence.
class LessonNotes {
public:
    static LessonNotes load(const QString& labFolder, const QString& labId);

    QString noteFor(const QString& moment) const;
    /// Saves `text` to disk as the user's speaker note for one point of the presentation. `moment` is the key of that
    /// point. An empty `text` restores the note that comes with the lab.
    Status write(const QString& moment, const QString& text);
    const QString& file() const { return m_file; } ///< Returns the path of the user's notes file.

    /// Note texts by heading.
    using Sections = QMap<QString, QString>;
    static Sections parseMarkdown(const QString& markdown);
    static QString toMarkdown(const Sections& sections);

private:
    QString m_file;
    Sections m_labNotes, m_userNotes;
};

} // namespace halab::app
