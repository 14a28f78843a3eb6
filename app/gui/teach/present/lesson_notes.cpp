#include "gui/teach/present/lesson_notes.h"

#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/user_file.h"
#include "host/world.h"

#include <QStandardPaths>

namespace halab::app {

namespace {

constexpr std::uint64_t bytesMax = 1024 * 1024;
const QString heading = QStringLiteral("# "), quotedHeading = QStringLiteral("\\# ");

LessonNotes::Parts readNotes(const QString& path)
{
    const auto text = readUserFile(path, bytesMax);
    return text ? LessonNotes::partsOf(QString::fromStdString(*text)) : LessonNotes::Parts();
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

LessonNotes::Parts LessonNotes::partsOf(const QString& markdown)
{
    Parts parts;
    QString moment;
    for (auto line : markdown.split(u'\n')) {
        if (line.startsWith(heading)) {
            moment = line.mid(heading.size()).simplified();
            continue;
        }
        if (line.startsWith(quotedHeading))
            line.remove(0, 1);
        if (!moment.isEmpty())
            parts[moment] += line + u'\n';
    }
    for (auto& text : parts)
        text = text.trimmed();
    return parts;
}

QString LessonNotes::markdownOf(const Parts& parts)
{
    QString markdown;
    for (auto part = parts.cbegin(); part != parts.cend(); ++part) {
        markdown += heading + part.key() + QStringLiteral("\n\n");
        for (const auto& line : part->split(u'\n'))
            markdown += (line.startsWith(heading) ? u'\\' + line : line) + u'\n';
        markdown += u'\n';
    }
    return markdown;
}

LessonNotes LessonNotes::load(const QString& labFolder, const QString& labId)
{
    LessonNotes notes;
    notes.m_file = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
        QStringLiteral("/halab/notes/") + notesFileName(labId);
    notes.m_given = readNotes(labFolder + QStringLiteral("/notes.md"));
    notes.m_own = readNotes(notes.m_file);
    return notes;
}

/// Collapses whitespace in the key, because a heading is one line and an exercise's sentence may span several.
QString LessonNotes::of(const QString& moment) const
{
    const auto title = moment.simplified();
    return m_own.value(title, m_given.value(title));
}

Status LessonNotes::write(const QString& moment, const QString& text)
{
    const auto title = moment.simplified();
    const auto kept = text.trimmed();
    m_own = readNotes(m_file); // another window or tab may have changed the file
    if (kept.isEmpty() || kept == m_given.value(title))
        m_own.remove(title);
    else
        m_own[title] = kept;
    const auto machine = makeMachineHost();
    HALAB_TRY(machine->host().disk().replace(m_file.toStdString(), markdownOf(m_own).toStdString()));
    syncStorage();
    return {};
}

} // namespace halab::app
