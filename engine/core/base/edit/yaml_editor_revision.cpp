// The part of YamlEditor that applies a YamlRevision. It rearranges whole lines, and parses the document only once.

#include "base/edit/yaml_editor.h"
#include "base/yaml_writer.h"

#include <algorithm>
#include <map>

namespace halab::edit {

namespace {

/// Returns the value that a revised element has.
yaml::Node revisedValueOf(const YamlRevision& revision)
{
    if (!revision.isDivided)
        return *(revision.donor.value != nullptr ? revision.donor : revision.own).value;
    yaml::Node out;
    out.kind = revision.own.value->kind;
    for (const YamlRevision& part : revision.parts)
        if (const yaml::Node* key = part.own.value != nullptr ? part.own.key : part.donor.key)
            out.members.push_back({.key = *key, .value = revisedValueOf(part)});
        else
            out.items.push_back(revisedValueOf(part));
    return out;
}

/// Returns a map with one member, or a list with one item if `key` is nullptr.
yaml::Node wrapInCollection(const yaml::Node* key, yaml::Node value)
{
    yaml::Node out;
    out.kind = key != nullptr ? yaml::Node::Kind::Map : yaml::Node::Kind::Sequence;
    if (key != nullptr)
        out.members.push_back({.key = *key, .value = std::move(value)});
    else
        out.items.push_back(std::move(value));
    return out;
}

bool isBlankOrComment(const AnnotatedLine& line)
{
    return indentOf(line.text) >= line.text.size() || isComment(line.text);
}

} // namespace

/// Knows the lines of each element that is written in block style.
class YamlEditor::Layout {
public:
    /// All lines are indices into m_lines.
    struct Span {
        std::size_t begin = 0; ///< The first of the blank lines and comments above the element.
        std::size_t head = 0; ///< The line of its key or dash.
        std::size_t end = 0;
        std::size_t indent = 0; ///< The column of its key or dash.
        const Span* firstPart = nullptr; ///< nullptr unless the parts have spans.
    };

    explicit Layout(const YamlEditor& document)
        : m_document(document)
    {
        addParts({.value = &document.m_root}, m_spans[&document.m_root] = {.end = document.m_lines.size()});
    }

    const Span* find(const YamlElement& element) const
    {
        const auto found = m_spans.find(element.value);
        return found == m_spans.end() ? nullptr : &found->second;
    }

    /// Returns the lines from `begin` to `end` of `span`, without the dash of the item that it may be a part of.
    AnnotatedLines copy(const Span& span, std::size_t begin, std::size_t end) const
    {
        const auto first = m_document.m_lines.begin();
        AnnotatedLines out(first + std::ptrdiff_t(begin), first + std::ptrdiff_t(end));
        if (begin <= span.head && span.head < end)
            out[span.head - begin].text.replace(0, span.indent, span.indent, ' ');
        return out;
    }

private:
    void addParts(const YamlElement& parent, Span& span)
    {
        const yaml::Node& node = *parent.value;
        if (node.anchorLine != 0 || m_document.isFlowStyle(node))
            return;
        std::vector<YamlElement> parts;
        for (const yaml::Member& member : node.members)
            if (member.key.part == 0)
                parts.push_back({.key = &member.key, .value = &member.value});
        for (const yaml::Node& item : node.items)
            parts.push_back({.value = &item});
        // The first member of an item or of the document may be on the line of its parent.
        std::size_t earliest = span.head + (parent.key == nullptr && node.items.empty() ? 0 : 1);
        std::vector<Span> spans;
        for (const YamlElement& part : parts) {
            spans.push_back(startSpan(part, earliest, spans.empty()));
            if (spans.back().head < earliest || spans.back().head >= span.end)
                return;
            earliest = spans.back().head + 1;
        }
        for (std::size_t i = 0; i < parts.size(); ++i) {
            spans[i].end = i + 1 < parts.size() ? spans[i + 1].begin : span.end;
            addParts(parts[i], m_spans[parts[i].value] = spans[i]);
        }
        span.firstPart = parts.empty() ? nullptr : find(parts.front());
    }

    /// The comments above the first member of a map describe the whole map, so they are no part of that member.
    Span startSpan(const YamlElement& part, std::size_t earliest, bool isFirst) const
    {
        const AnnotatedLines& lines = m_document.m_lines;
        const std::size_t head = m_document.firstLineOf(part);
        Span out{.begin = head,
            .head = head,
            .indent = part.key != nullptr ? m_document.positionOf(*part.key).byte : indentOf(lines[head].text)};
        while ((!isFirst || part.key == nullptr) && out.begin > earliest && isBlankOrComment(lines[out.begin - 1]) &&
            indentOf(lines[out.begin - 1].text) <= out.indent)
            --out.begin;
        return out;
    }

    const YamlEditor& m_document;
    std::map<const yaml::Node*, Span> m_spans;
};

/// Writes the lines of revised elements.
class YamlEditor::RevisionWriter {
public:
    RevisionWriter(const YamlEditor& document, const YamlEditor& donor)
        : m_document(document)
        , m_own(document)
        , m_donor(donor)
    {
    }

    AnnotatedLines write(const YamlRevision& revision, std::size_t indent) const
    {
        const Layout::Span* span = m_own.find(revision.own);
        if (revision.donor.value == nullptr) // Without a span, a merge key brings the member.
            return span != nullptr ? m_own.copy(*span, span->begin, span->end) : AnnotatedLines();
        if (span != nullptr && span->firstPart != nullptr && !revision.parts.empty())
            return writeParts(revision, *span);
        AnnotatedLines replacement = writeAnew(revision, indent, span == nullptr);
        if (span == nullptr)
            return replacement;
        if (replacement.size() == 1 && !replacement.front().text.contains(" #"))
            replacement.front().text += findCommentAfter(revision.own);
        AnnotatedLines out = m_own.copy(*span, span->begin, span->head);
        out.append_range(replacement);
        return out;
    }

private:
    AnnotatedLines writeParts(const YamlRevision& revision, const Layout::Span& span) const
    {
        AnnotatedLines parts;
        for (const YamlRevision& part : revision.parts)
            parts.append_range(write(part, span.firstPart->indent));
        const auto first = std::ranges::find_if_not(parts, isBlankOrComment);
        if (span.firstPart->head == span.head && span.firstPart->indent > span.indent && first != parts.end())
            first->text[span.indent] = '-';
        AnnotatedLines out = m_own.copy(span, span.begin, span.firstPart->begin);
        out.append_range(parts);
        return out;
    }

    /// Returns the donor's lines if they have the revised value, and otherwise formats that value.
    AnnotatedLines writeAnew(const YamlRevision& revision, std::size_t indent, bool takesCommentsAbove) const
    {
        const yaml::Node value = revisedValueOf(revision);
        const Layout::Span* span = m_donor.find(revision.donor);
        if (span == nullptr || yaml::canonicalYaml(value) != yaml::canonicalYaml(*revision.donor.value))
            return indentLikeDocument(yaml::formatYaml(wrapInCollection(revision.donor.key, value)), indent);
        AnnotatedLines lines = m_donor.copy(*span, takesCommentsAbove ? span->begin : span->head, span->end);
        for (AnnotatedLine& line : lines)
            line.text.erase(0, std::min(span->indent, indentOf(line.text)));
        return indentLikeDocument(textOf(lines), indent);
    }

    /// Adopts the document's indentation of nested lists, unless that changes a value, such as a block of text.
    AnnotatedLines indentLikeDocument(const std::string& block, std::size_t indent) const
    {
        AnnotatedLines adapted;
        for (std::string& line : m_document.reindent(block, 0))
            adapted.push_back({.text = std::move(line)});
        const auto before = yaml::load(block, {}, yaml::Dialect::GoV2);
        const auto after = yaml::load(textOf(adapted), {}, yaml::Dialect::GoV2);
        const bool isSame = before && after && yaml::canonicalYaml(*before) == yaml::canonicalYaml(*after);
        return indented(isSame ? std::move(adapted) : linesOf(block), indent);
    }

    /// Returns the comment at the end of a scalar's line, with the spaces before it, or an empty string.
    std::string findCommentAfter(const YamlElement& element) const
    {
        if (element.value->kind != yaml::Node::Kind::Scalar)
            return {};
        const TextPosition end = m_document.endOfScalar(element, false);
        const std::string rest = m_document.m_lines[end.line].text.substr(end.byte);
        return isComment(rest) ? rest : std::string();
    }

    const YamlEditor& m_document;
    Layout m_own, m_donor;
};

Status YamlEditor::revise(const YamlRevision& revision, const YamlEditor& donor)
{
    const std::string expected = yaml::canonicalYaml(revisedValueOf(revision));
    m_lines = RevisionWriter(*this, donor).write(revision, 0);
    HALAB_TRY(reparse());
    if (yaml::canonicalYaml(m_root) != expected)
        return fail(ErrorKind::Unsupported, m_file + ": the change would also affect other values");
    return {};
}

} // namespace halab::edit
