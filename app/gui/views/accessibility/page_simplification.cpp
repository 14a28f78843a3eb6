#include "gui/views/accessibility/page_simplification.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::app {

namespace {

using SiblingElements = std::vector<PageElement>;

bool isText(const PageElement& element) { return element.role == "paragraph" || element.role == "heading"; }

/// Wraps the accessibility elements `members` in an ARIA radio group, checkbox group, tab list or list. `members` are
/// siblings with the same `groupKey`, plus any elements between them. A group of radio buttons or checkboxes is named
/// after the text just before it, which is the question being asked.
PageElement wrapInGroup(SiblingElements members, const SiblingElements& preceding)
{
    static const QMap<QString, QString> roles{{"radio", "radiogroup"}, {"checkbox", "group"}, {"tab", "tablist"}};
    PageElement group{members.front().id + "+group", roles.value(members.front().role, "list")};
    if (members.front().aria.contains("checked") && !preceding.empty() && isText(preceding.back()))
        group.name = preceding.back().name;
    for (auto& member : members) {
        group.bounds |= member.bounds;
        member.groupKey = nullptr;
        if (!group.name.isEmpty() && member.name.startsWith(group.name + u' '))
            member.name.remove(0, group.name.size() + 1);
        if (group.role == "list")
            member = {.id = member.id + "+item", .role = "listitem", .bounds = member.bounds, .children = {member}};
    }
    group.children = std::move(members);
    return group;
}

/// Keeps a screen reader from announcing the same text for `group` and for its children. If the group is not focusable
/// and its name contains the first text child's text, moves the name to that child. Then removes the other text
/// children whose text is also part of the name.
void removeRepeatedText(PageElement& group, SiblingElements& children, bool isFocusable)
{
    const auto description = group.aria.value("description");
    if (std::ranges::any_of(
            children, [&](const auto& child) { return isText(child) && description.contains(child.name); }))
        group.aria.remove("description");
    if (children.size() == 1 && children.front().role == "tablist")
        children.front().name = std::exchange(group.name, {});
    const auto first = std::ranges::find_if(children, isText);
    if (isFocusable || first == children.end() || !group.name.contains(first->name))
        return;
    const auto isRepeated = [&](const PageElement& child) { return isText(child) && group.name.contains(child.name); };
    first->name = group.name;
    children.erase(std::remove_if(first + 1, children.end(), isRepeated), children.end());
    group.name.clear();
}

/// Returns the ARIA role of a custom-painted widget. A focusable widget gets "application": it is navigated by keyboard
/// and reports the current position in its accessible description.
QString roleOfCustomWidget(const PageElement& element, bool isFocusable)
{
    if (isFocusable)
        return "application";
    return element.aria.contains("description") ? "img" : "paragraph";
}

} // namespace

void simplifySiblings(std::vector<PageElement>& elements)
{
    SiblingElements out;
    for (auto next = elements.begin(); next != elements.end();) {
        auto end = next + 1;
        for (auto other = end; next->groupKey && other != elements.end(); ++other)
            if (other->groupKey == next->groupKey)
                end = other + 1;
        auto element = next->groupKey ? wrapInGroup({next, end}, out) : std::move(*next);
        if (!out.empty() && out.back().role == "paragraph" && out.back().name == element.name && !isText(element))
            out.pop_back();
        out.push_back(std::move(element));
        next = end;
    }
    elements = std::move(out);
}

bool appendElement(
    PageElement element, std::vector<PageElement> children, bool isFocusable, std::vector<PageElement>& out)
{
    const bool isWindow = element.role == "main" || element.role == "dialog";
    const bool isGroup = element.role.isEmpty() && !children.empty();
    if (isGroup) {
        removeRepeatedText(element, children, isFocusable);
        element.role = "group";
    } else if (element.role.isEmpty()) {
        element.role = roleOfCustomWidget(element, isFocusable);
    }
    for (auto& child : children)
        if (element.role == "main" && child.role == "group")
            child.role = "region";
    const bool isIncluded = isWindow || !element.name.isEmpty() || element.field || !element.children.empty();
    if (isIncluded && (isWindow || isGroup))
        element.children = std::exchange(children, {});
    if (isIncluded)
        out.push_back(std::move(element));
    std::ranges::move(children, std::back_inserter(out)); // a control cannot have children, so they become its siblings
    return isIncluded;
}

} // namespace halab::app
