#include "gui/inspector/configuration/yaml_place.h"

#include <QRegularExpression>

namespace halab::app {

namespace {

/// The start of a YAML line: list dashes and an optional key.
struct LineHead {
    int dash = -1; ///< The column of the first dash; -1 if there is none.
    int content = 0; ///< The first column after indentation and dashes.
    QString key; ///< Without the colon; empty if there is none.
};

LineHead headOf(const QString& line)
{
    static const QRegularExpression key(QStringLiteral("\\G([^\\s#:'\"\\[\\]{}][^:#\\[\\]{}]*):(\\s|$)"));
    LineHead head;
    int at = 0;
    while (at < line.size() &&
        (line[at] == u' ' || (line[at] == u'-' && (at + 1 == line.size() || line[at + 1] == u' ')))) {
        if (line[at] == u'-' && head.dash < 0)
            head.dash = at;
        ++at;
    }
    head.content = at;
    if (const auto found = key.match(line, at); found.hasMatch())
        head.key = found.captured(1);
    return head;
}

} // namespace

YamlPlace yamlPlace(const QStringList& lines, int line, int column)
{
    static const QRegularExpression valueOf(QStringLiteral("^.*\\b([A-Za-z_][A-Za-z0-9_]*):\\s+"));
    const auto before = lines.value(line).left(column);
    const auto head = headOf(before);
    YamlPlace place;
    place.isItem = head.dash >= 0;
    if (const auto value = valueOf.match(before); value.hasMatch())
        place.key = value.captured(1);
    place.start = int(before.size());
    while (place.start > head.content && !QStringLiteral(" ,[]{}'\"").contains(before[place.start - 1]))
        --place.start;
    place.typed = before.mid(place.start);

    int level = head.dash >= 0 ? head.dash : head.content;
    bool isItem = head.dash >= 0;
    for (int i = line - 1; i >= 0 && (level > 0 || isItem); --i) {
        const auto above = headOf(lines[i]);
        if (above.content >= lines[i].size() || lines[i][above.content] == u'#')
            continue;
        if (!above.key.isEmpty() && (above.content < level || (isItem && above.content == level))) {
            place.path.prepend(above.key);
            level = above.dash >= 0 ? above.dash : above.content;
            isItem = above.dash >= 0;
        } else if (!isItem && above.dash >= 0 && above.content == level) {
            level = above.dash; // the first key of the same item
            isItem = true;
        }
    }
    return place;
}

} // namespace halab::app
