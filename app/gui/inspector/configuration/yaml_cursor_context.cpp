#include "gui/inspector/configuration/yaml_cursor_context.h"

#include <QRegularExpression>

namespace halab::app {

namespace {

/// The start of a YAML line: list dashes and an optional key.
struct YamlLineHead {
    int dashColumn = -1; ///< The column of the first dash; -1 if there is none.
    int contentColumn = 0; ///< The first column after indentation and dashes.
    QString key; ///< The mapping key on this line, without the colon. Empty if the line has no key.
};

YamlLineHead parseYamlLineHead(const QString& line)
{
    static const QRegularExpression key(QStringLiteral("\\G([^\\s#:'\"\\[\\]{}][^:#\\[\\]{}]*):(\\s|$)"));
    YamlLineHead head;
    int at = 0;
    while (at < line.size() &&
        (line[at] == u' ' || (line[at] == u'-' && (at + 1 == line.size() || line[at + 1] == u' ')))) {
        if (line[at] == u'-' && head.dashColumn < 0)
            head.dashColumn = at;
        ++at;
    }
    head.contentColumn = at;
    if (const auto found = key.match(line, at); found.hasMatch())
        head.key = found.captured(1);
    return head;
}

} // namespace

YamlCursorContext yamlContextAt(const QStringList& lines, int line, int column)
{
    static const QRegularExpression keyPattern(QStringLiteral("^.*\\b([A-Za-z_][A-Za-z0-9_]*):\\s+"));
    const auto before = lines.value(line).left(column);
    const auto head = parseYamlLineHead(before);
    YamlCursorContext context;
    context.isListItem = head.dashColumn >= 0;
    if (const auto value = keyPattern.match(before); value.hasMatch())
        context.key = value.captured(1);
    context.start = int(before.size());
    while (context.start > head.contentColumn && !QStringLiteral(" ,[]{}'\"").contains(before[context.start - 1]))
        --context.start;
    context.prefix = before.mid(context.start);

    int level = head.dashColumn >= 0 ? head.dashColumn : head.contentColumn;
    bool isItem = head.dashColumn >= 0;
    for (int i = line - 1; i >= 0 && (level > 0 || isItem); --i) {
        const auto above = parseYamlLineHead(lines[i]);
        if (above.contentColumn >= lines[i].size() || lines[i][above.contentColumn] == u'#')
            continue;
        if (!above.key.isEmpty() && (above.contentColumn < level || (isItem && above.contentColumn == level))) {
            context.path.prepend(above.key);
            level = above.dashColumn >= 0 ? above.dashColumn : above.contentColumn;
            isItem = above.dashColumn >= 0;
        } else if (!isItem && above.dashColumn >= 0 && above.contentColumn == level) {
            level = above.dashColumn; // the first key of the same item
            isItem = true;
        }
    }
    return context;
}

} // namespace halab::app
