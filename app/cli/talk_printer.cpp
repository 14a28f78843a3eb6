#include "cli/talk_printer.h"

#include "base/text_wrap.h"
#include "cli/demo_printer.h"
#include "cli/lab_play.h"
#include "common/plain_text.h"
#include "common/terminal.h"

#include <algorithm>

namespace halab::app {

namespace {

void printTalkCard(const lab::Scene& card)
{
    const int columns = std::min(terminal::columns().value_or(DemoFormatter::columnsMax), DemoFormatter::columnsMax);
    const auto print = [columns](const std::string& prefix, const std::string& text) {
        if (text.empty())
            return;
        for (const auto& line : wrapText(labTextAsLine(text).toStdString(), columns - int(prefix.size())))
            terminal::line(prefix + line);
    };
    terminal::line("");
    print("== ", card.headline.empty() ? card.caption : card.headline);
    print("   ", card.lead);
    if (!card.headline.empty())
        print("   ", card.caption);
    for (const auto& line : card.lessons)
        print("   ", line);
    print("   ", card.details);
}

} // namespace

int printTalk(const Talk& talk, lab::SessionOptions options, bool skipsIdleTime)
{
    for (const auto& part : talk.parts) {
        for (const auto& card : part.cards)
            printTalkCard(card);
        if (part.labFolder.empty())
            continue;
        options.labFolder = part.labFolder;
        options.timing = part.timing;
        if (const int code = printDemo(options, skipsIdleTime); code != exitPass)
            return code;
    }
    return exitPass;
}

} // namespace halab::app
