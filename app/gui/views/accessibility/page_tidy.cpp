#include "gui/views/accessibility/page_tidy.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::app {

namespace page_tidy_detail {

using Elements = std::vector<PageElement>;

bool isText(const PageElement& element) { return element.role == "paragraph" || element.role == "heading"; }

/// Wraps `members` (elements with the same group key, and any between them) in a group. A group of choices is named
/// after the preceding text, which is their question.
PageElement groupOf(Elements members, const Elements& before)
{
    static const QMap<QString, QString> roles{{"radio", "radiogroup"}, {"checkbox", "group"}, {"tab", "tablist"}};
    PageElement group{members.front().id + "+group", roles.value(members.front().role, "list")};
    if (members.front().aria.contains("checked") && !before.empty() && isText(before.back()))
        group.name = before.back().name;
    for (auto& member : members) {
        group.place |= member.place;
        member.family = nullptr;
        if (!group.name.isEmpty() && member.name.startsWith(group.name + u' '))
            member.name.remove(0, group.name.size() + 1);
        if (group.role == "list")
            member = {.id = member.id + "+item", .role = "listitem", .place = member.place, .children = {member}};
    }
    group.children = std::move(members);
    return group;
}

/// Removes text that both `group` and its children would announce. A group name that contains the first child text is
/// treated as a summary, and replaces the texts it contains.
void sayOnce(PageElement& group, Elements& inside, bool takesKeys)
{
    const auto description = group.aria.value("description");
    if (std::ranges::any_of(inside, [&](const auto& one) { return isText(one) && description.contains(one.name); }))
        group.aria.remove("description");
    if (inside.size() == 1 && inside.front().role == "tablist")
        inside.front().name = std::exchange(group.name, {});
    const auto first = std::ranges::find_if(inside, isText);
    if (takesKeys || first == inside.end() || !group.name.contains(first->name))
        return;
    const auto isRepeated = [&](const PageElement& one) { return isText(one) && group.name.contains(one.name); };
    first->name = group.name;
    inside.erase(std::remove_if(first + 1, inside.end(), isRepeated), inside.end());
    group.name.clear();
}

/// Returns the ARIA role of a custom-painted widget. One that is navigated by keyboard reports the current position in
/// its description.
QString roleOfPainted(const PageElement& element, bool takesKeys)
{
    if (takesKeys)
        return "application";
    return element.aria.contains("description") ? "img" : "paragraph";
}

} // namespace page_tidy_detail

void tidyNeighbours(std::vector<PageElement>& elements)
{
    using namespace page_tidy_detail;
    Elements out;
    for (auto next = elements.begin(); next != elements.end();) {
        auto end = next + 1;
        for (auto other = end; next->family && other != elements.end(); ++other)
            if (other->family == next->family)
                end = other + 1;
        auto element = next->family ? groupOf({next, end}, out) : std::move(*next);
        if (!out.empty() && out.back().role == "paragraph" && out.back().name == element.name && !isText(element))
            out.pop_back();
        out.push_back(std::move(element));
        next = end;
    }
    elements = std::move(out);
}

bool placeElement(PageElement element, std::vector<PageElement> inside, bool takesKeys, std::vector<PageElement>& out)
{
    using namespace page_tidy_detail;
    const bool isWindow = element.role == "main" || element.role == "dialog";
    const bool isGroup = element.role.isEmpty() && !inside.empty();
    if (isGroup) {
        sayOnce(element, inside, takesKeys);
        element.role = "group";
    } else if (element.role.isEmpty()) {
        element.role = roleOfPainted(element, takesKeys);
    }
    for (auto& part : inside)
        if (element.role == "main" && part.role == "group")
            part.role = "region";
    const bool isKept = isWindow || !element.name.isEmpty() || element.field || !element.children.empty();
    if (isKept && (isWindow || isGroup))
        element.children = std::exchange(inside, {});
    if (isKept)
        out.push_back(std::move(element));
    std::ranges::move(inside, std::back_inserter(out)); // a control cannot have children, so they become its siblings
    return isKept;
}

} // namespace halab::app
