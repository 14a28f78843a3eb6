#include "gui/teach/present/lesson_notes.h"

#include "base/hash.h"
#include "common/plain_text.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/user_file.h"
#include "host/world.h"
#include "resources/note_headings.txt.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>
#include <QStandardPaths>

#include <algorithm>

namespace halab::app {

namespace {

constexpr std::uint64_t bytesMax = 1024 * 1024;
const QString headingPrefix = QStringLiteral("# "), escapedHeadingPrefix = QStringLiteral("\\# ");

Result<LessonNotes::Sections> readNotes(const QString& path)
{
    if (!QFileInfo::exists(path))
        return {};
    const auto text = readUserFile(path, bytesMax);
    if (!text)
        return fail(text.error().kind, path.toStdString() + ": " + text.error().message);
    return LessonNotes::parseMarkdown(QString::fromStdString(*text));
}

QString joinedNoteText(const LessonNotes::Sections& sections, const QString& key)
{
    QStringList texts;
    for (const auto& section : sections)
        if (section.key == key)
            texts << section.text;
    return texts.join(QStringLiteral("\n\n"));
}

/// Returns the keys of the lesson's parts that have the title `heading`, or had it in a release without note IDs.
QStringList findNoteKeys(const Lesson& lesson, const QString& heading)
{
    constexpr std::size_t digestDigits = 8;
    const auto digest = sha256Hex(heading.toStdString()).substr(0, digestDigits);
    const std::string_view table = embedded::resources_note_headings_txt;
    QStringList keys;
    for (auto at = table.find(digest); at != std::string_view::npos; at = table.find(digest, at + 1)) {
        const auto lineStart = table.rfind('\n', at) + 1;
        const auto fields = QString::fromStdString(std::string(table.substr(lineStart, at - lineStart))).split(u' ');
        if (fields.first() == lesson.id || fields.first() == u"*")
            keys << fields.value(1);
    }
    for (auto titles = lesson.noteTitles.cbegin(); titles != lesson.noteTitles.cend(); ++titles)
        if (titles->contains(heading))
            keys << titles.key();
    keys.removeDuplicates();
    return keys;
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
    static const QRegularExpression idSuffix(QStringLiteral(R"(\{#([^ {}]+)\}$)"));
    Sections sections(1);
    for (const auto& line : markdown.split(u'\n')) {
        if (line.startsWith(headingPrefix)) {
            const auto heading = line.mid(headingPrefix.size()).simplified();
            const auto id = idSuffix.match(heading);
            sections.append(
                {.key = id.captured(1), .title = heading.chopped(id.capturedLength()).trimmed(), .text = {}});
        } else {
            sections.last().text += line.mid(line.startsWith(escapedHeadingPrefix) ? 1 : 0) + u'\n';
        }
    }
    for (auto& section : sections)
        section.text = section.text.trimmed();
    sections.removeAll(Section());
    return sections;
}

QString LessonNotes::toMarkdown(const Sections& sections)
{
    QString markdown;
    for (const auto& [key, title, text] : sections) {
        const QString heading = key.isEmpty() ? title : QStringLiteral("%1 {#%2}").arg(title, key);
        if (!heading.isEmpty() || !markdown.isEmpty())
            markdown += headingPrefix + heading + QStringLiteral("\n\n");
        for (const auto& line : text.split(u'\n'))
            markdown += (line.startsWith(headingPrefix) ? u'\\' + line : line) + u'\n';
        markdown += u'\n';
    }
    return markdown;
}

/// Gives each section without a key those that its title matches. A title of several parts gives a copy for each.
LessonNotes::Sections LessonNotes::withKeys(const Sections& sections) const
{
    Sections out;
    for (const auto& section : sections) {
        const bool needsKey = section.key.isEmpty() && !section.title.isEmpty();
        const auto keys = needsKey ? findNoteKeys(m_lesson, section.title) : QStringList();
        if (keys.isEmpty())
            out << section;
        for (const auto& key : keys)
            out.append({.key = key, .title = section.title, .text = section.text});
    }
    return out;
}

LessonNotes LessonNotes::load(const Lesson& lesson)
{
    LessonNotes notes;
    notes.m_lesson = lesson;
    notes.m_file = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
        QStringLiteral("/halab/notes/") + notesFileName(lesson.id);
    notes.m_labNotes = notes.withKeys(readNotes(lesson.folder + QStringLiteral("/notes.md")).value_or(Sections()));
    const auto stored = readNotes(notes.m_file).value_or(Sections());
    notes.m_userNotes = notes.withKeys(stored);
    if (notes.m_userNotes != stored)
        (void)notes.save(); // if this fails, the next load() matches the titles again
    return notes;
}

QString LessonNotes::noteFor(const QString& key) const
{
    const bool isOwn = std::ranges::contains(m_userNotes, key, &Section::key);
    return joinedNoteText(isOwn ? m_userNotes : m_labNotes, key);
}

QStringList LessonNotes::notesOf(const lab::Scene& scene) const
{
    QStringList notes;
    for (const auto& key : scene.noteKeys)
        notes << noteFor(QString::fromStdString(key));
    if (notes.isEmpty() || notes.last().isEmpty())
        notes << sanitizeText(scene.notes);
    notes.removeAll(QString());
    notes.removeDuplicates();
    return notes;
}

LessonNotes::Sections LessonNotes::notesExcept(const QStringList& keys) const
{
    auto sections = m_userNotes + m_labNotes;
    QSet<QString> coveredTexts{QString()};
    for (const auto& section : std::as_const(sections))
        if (keys.contains(section.key))
            coveredTexts << section.text;
    sections.removeIf([&](const Section& section) { return coveredTexts.contains(section.text); });
    return sections;
}

Status LessonNotes::write(const QString& key, const QString& text)
{
    const auto stored = readNotes(m_file); // another window or tab may have changed the file
    HALAB_TRY(stored);
    m_userNotes = withKeys(*stored);
    m_userNotes.removeIf([&](const Section& section) { return section.key == key; });
    if (const auto note = text.trimmed(); !note.isEmpty() && note != joinedNoteText(m_labNotes, key))
        m_userNotes.append({.key = key, .title = m_lesson.noteTitles.value(key).value(0), .text = note});
    return save();
}

Status LessonNotes::save() const
{
    const auto linkTarget = QFileInfo(m_file).canonicalFilePath();
    HALAB_TRY(makeMachineHost()->host().disk().replace(
        (linkTarget.isEmpty() ? m_file : linkTarget).toStdString(), toMarkdown(m_userNotes).toStdString()));
    syncStorage();
    return {};
}

} // namespace halab::app
