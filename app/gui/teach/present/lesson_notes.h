#pragma once

#include "base/result.h"
#include "exercise/scene.h"
#include "gui/teach/present/lesson.h"

#include <QList>
#include <QString>

namespace halab::app {

/// A teacher's speaker notes for an exercise, stored as Markdown. Each section has a heading such as
/// `# Predict {#step/predict}`, whose ID is one of lab::Scene::noteKeys. A heading without an ID is matched by its
/// text. A lab can ship notes in `notes.md` next to lab.yaml. The user's edits are saved in their data folder and take
/// precedence.
class LessonNotes {
public:
    struct Section {
        QString key; ///< Empty if the heading has no ID.
        QString title; ///< Empty for the text before the first heading.
        QString text;

        bool operator==(const Section&) const = default;
    };
    using Sections = QList<Section>;

    /// Reads both files, and adds the missing IDs to the user's.
    static LessonNotes load(const Lesson& lesson);

    QString noteFor(const QString& key) const;
    /// Returns the notes of all keys of `scene`. A note under its own key replaces that of the storyboard.
    QStringList notesOf(const lab::Scene& scene) const;
    /// Returns the notes that have none of `keys`, except those with the same text as a note that has.
    Sections notesExcept(const QStringList& keys) const;
    /// Saves `text` as the user's note. An empty `text` restores the note that comes with the lab. Returns an error,
    /// and changes nothing, if the user's file exists but cannot be read.
    Status write(const QString& key, const QString& text);
    const QString& file() const { return m_file; } ///< Returns the path of the user's notes file.

    static Sections parseMarkdown(const QString& markdown);
    static QString toMarkdown(const Sections& sections);

private:
    Sections withKeys(const Sections& sections) const;
    Status save() const;

    Lesson m_lesson;
    QString m_file;
    Sections m_labNotes, m_userNotes;
};

} // namespace halab::app
