#pragma once

#include "gui/inspector/pages/card_page.h"

namespace halab::app {

class SilenceTools;

/// The inspector page that lists an Alertmanager's silences, and lets the user create, expire, save and import them.
class SilencesPage : public ApiCardPage {
    Q_OBJECT

public:
    SilencesPage(LabAccess& controller, QWidget* parent);

    void open(const InspectionTarget& inspected) override;
    void show(const InspectionTarget& inspected) override;
    void clear() override;

protected:
    void onCardAction(const QString& card, const QString& action) override;

private:
    SilenceTools* m_tools;
};

} // namespace halab::app
