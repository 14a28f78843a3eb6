#include "gui/teach/present/lesson_notes.h"

#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/user_file.h"
#include "host/world.h"

#include <QStandardPaths>

namespace halab::app {

namespace {

constexpr std::uint64_t bytesMax = 1024 * 1024;
const QString headingPrefix = QStringLiteral("# "), escapedHeadingPrefix = QStringLiteral("\\# ");

LessonNotes::Sections readNotes(const QString& path)
{
    const auto text = readUserFile(path, bytesMax);
    return text ? LessonNotes::parseMarkdown(QString::fromStdString(*text)) : LessonNotes::Sections();
}

/// Returns a safe file name for `labId`, which may come from an untrusted lab.
QString notesFileName(const QString& labId)
{
    QString name;
    for (const QChar c : labId.left(80))
        name += c.isLetterOrNumber() || c == u'-' || c == u'_' ? c : QChar(u'_');
    return name + QStringLiteral(".md");
}

} // namespace

LessonNotes::Sections LessonNotes::parseMarkdown(const QString& markdown)
{
    Sections sections;
    QString moment;
    for (auto line : markdown.split(u'\n')) {
        if (line.startsWith(headingPrefix)) {
            moment = line.mid(headingPrefix.size()).simplified();
            continue;
        }
        if (line.startsWith(escapedHeadingPrefix))
            line.remove(0, 1);
        if (!moment.isEmpty())
            sections[moment] += line + u'\n';
    }
    for (auto& text : sections)
        text = text.trimmed();
    return sections;
}

QString LessonNotes::toMarkdown(const Sections& sections)
{
    QString markdown;
    for (auto section = sections.cbegin(); section != sections.cend(); ++section) {
        markdown += headingPrefix + section.key() + QStringLiteral("\n\n");
        for (const auto& line : section->split(u'\n'))
            markdown += (line.startsWith(headingPrefix) ? u'\\' + line : line) + u'\n';
        markdown += u'\n';
    }
    return markdown;
}

LessonNotes LessonNotes::load(const QString& labFolder, const QString& labId)
{
    LessonNotes notes;
    notes.m_file = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
        QStringLiteral("/halab/notes/") + notesFileName(labId);
    notes.m_labNotes = readNotes(labFolder + QStringLiteral("/notes.md"));
    notes.m_userNotes = readNotes(notes.m_file);
    return notes;
}

/// Returns the speaker note for the presentation pause point with the key `moment`. The user's own note takes priority
/// over the note supplied with the lab. Whitespace in the key is collapsed first. Keys are stored as one-line headings,
/// but `moment` may be an exercise's sentence that spans several lines.
QString LessonNotes::noteFor(const QString& moment) const
{
    const auto title = moment.simplified();
    return m_userNotes.value(title, m_labNotes.value(title));
}

Status LessonNotes::write(const QString& moment, const QString& text)
{
    const auto title = moment.simplified();
    const auto note = text.trimmed();
    m_userNotes = readNotes(m_file); // another window or tab may have changed the file
    if (note.isEmpty() || note == m_labNotes.value(title))
        m_userNotes.remove(title);
    else
        m_userNotes[title] = note;
    const auto machine = makeMachineHost();
    HALAB_TRY(machine->host().disk().replace(m_file.toStdString(), toMarkdown(m_userNotes).toStdString()));
    syncStorage();
    return {};
}

} // namespace halab::app
