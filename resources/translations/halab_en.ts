<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>I18n</name>
    <message numerus="yes">
        <source>%n file is missing: drop the whole folder.|%n files are missing: drop the whole folder.</source>
        <translation>
            <numerusform>%n file is missing: drop the whole folder.</numerusform>
            <numerusform>%n files are missing: drop the whole folder.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has your progress in %n exercise.|%1 has your progress in %n exercises.</source>
        <translation>
            <numerusform>%1 has your progress in %n exercise.</numerusform>
            <numerusform>%1 has your progress in %n exercises.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The file has brought your progress in %n exercise.|The file has brought your progress in %n exercises.</source>
        <translation>
            <numerusform>The file has brought your progress in %n exercise.</numerusform>
            <numerusform>The file has brought your progress in %n exercises.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n exercise is not on the start page here. Its progress is kept for later.|%n exercises are not on the start page here. Their progress is kept for later.</source>
        <translation>
            <numerusform>%n exercise is not on the start page here. Its progress is kept for later.</numerusform>
            <numerusform>%n exercises are not on the start page here. Their progress is kept for later.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %n other exercise, your result here is at least as good.|In %n other exercises, your result here is at least as good.</source>
        <translation>
            <numerusform>In %n other exercise, your result here is at least as good.</numerusform>
            <numerusform>In %n other exercises, your result here is at least as good.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>sent %n notification|sent %n notifications</source>
        <translation>
            <numerusform>sent %n notification</numerusform>
            <numerusform>sent %n notifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert|%n alerts</source>
        <translation>
            <numerusform>%n alert</numerusform>
            <numerusform>%n alerts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>scraped %n time|scraped %n times</source>
        <translation>
            <numerusform>scraped %n time</numerusform>
            <numerusform>scraped %n times</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n notification|%n notifications</source>
        <translation>
            <numerusform>%n notification</numerusform>
            <numerusform>%n notifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The alert is %1|All %n alerts are %1</source>
        <comment>silenced by …</comment>
        <translation>
            <numerusform>The alert is %1</numerusform>
            <numerusform>All %n alerts are %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>silenced by %n silence: %1|silenced by %n silences: %1</source>
        <translation>
            <numerusform>silenced by %n silence: %1</numerusform>
            <numerusform>silenced by %n silences: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The notification failed after %n attempt, and Alertmanager does not retry after this error. The next flush tries again, after group_interval (%1). The error was: %2|The notification failed after %n attempts, and Alertmanager does not retry after this error. The next flush tries again, after group_interval (%1). The error was: %2</source>
        <translation>
            <numerusform>The notification failed after %n attempt, and Alertmanager does not retry after this error. The next flush tries again, after group_interval (%1). The error was: %2</numerusform>
            <numerusform>The notification failed after %n attempts, and Alertmanager does not retry after this error. The next flush tries again, after group_interval (%1). The error was: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A reload or a shutdown stopped the flush after %n attempt. The last error was: %1|A reload or a shutdown stopped the flush after %n attempts. The last error was: %1</source>
        <translation>
            <numerusform>A reload or a shutdown stopped the flush after %n attempt. The last error was: %1</numerusform>
            <numerusform>A reload or a shutdown stopped the flush after %n attempts. The last error was: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The flush reached its time limit after %n attempt. The next flush tries again. The last error was: %1|The flush reached its time limit after %n attempts. The next flush tries again. The last error was: %1</source>
        <translation>
            <numerusform>The flush reached its time limit after %n attempt. The next flush tries again. The last error was: %1</numerusform>
            <numerusform>The flush reached its time limit after %n attempts. The next flush tries again. The last error was: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sent %n firing alert and %1 resolved: %2|Sent %n firing alerts and %1 resolved: %2</source>
        <translation>
            <numerusform>Sent %n firing alert and %1 resolved: %2</numerusform>
            <numerusform>Sent %n firing alerts and %1 resolved: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sent %n firing alert: %2|Sent %n firing alerts: %2</source>
        <translation>
            <numerusform>Sent %n firing alert: %2</numerusform>
            <numerusform>Sent %n firing alerts: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n target|%n targets</source>
        <translation>
            <numerusform>%n target</numerusform>
            <numerusform>%n targets</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more pair of failures.|%n more pairs of failures.</source>
        <translation>
            <numerusform>%n more pair of failures.</numerusform>
            <numerusform>%n more pairs of failures.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n run, because the drill was ended early.|%n runs, because the drill was ended early.</source>
        <translation>
            <numerusform>%n run, because the drill was ended early.</numerusform>
            <numerusform>%n runs, because the drill was ended early.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more alert|%n more alerts</source>
        <translation>
            <numerusform>%n more alert</numerusform>
            <numerusform>%n more alerts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n group|%n groups</source>
        <translation>
            <numerusform>%n group</numerusform>
            <numerusform>%n groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n sample|%n samples</source>
        <translation>
            <numerusform>%n sample</numerusform>
            <numerusform>%n samples</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Alertmanager|%n Alertmanagers</source>
        <translation>
            <numerusform>%n Alertmanager</numerusform>
            <numerusform>%n Alertmanagers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more notification|%n more notifications</source>
        <translation>
            <numerusform>%n more notification</numerusform>
            <numerusform>%n more notifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n log line|%n log lines</source>
        <translation>
            <numerusform>%n log line</numerusform>
            <numerusform>%n log lines</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n attempt|%n attempts</source>
        <translation>
            <numerusform>%n attempt</numerusform>
            <numerusform>%n attempts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n event|%n events</source>
        <translation>
            <numerusform>%n event</numerusform>
            <numerusform>%n events</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n conclusion|%n conclusions</source>
        <translation>
            <numerusform>%n conclusion</numerusform>
            <numerusform>%n conclusions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more event|%n more events</source>
        <translation>
            <numerusform>%n more event</numerusform>
            <numerusform>%n more events</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more group|%n more groups</source>
        <translation>
            <numerusform>%n more group</numerusform>
            <numerusform>%n more groups</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>ready, %1 of %n peer|ready, %1 of %n peers</source>
        <translation>
            <numerusform>ready, %1 of %n peer</numerusform>
            <numerusform>ready, %1 of %n peers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>settling, %1 of %n peer|settling, %1 of %n peers</source>
        <translation>
            <numerusform>settling, %1 of %n peer</numerusform>
            <numerusform>settling, %1 of %n peers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n silence|%n silences</source>
        <translation>
            <numerusform>%n silence</numerusform>
            <numerusform>%n silences</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n target up|%1 of %n targets up</source>
        <translation>
            <numerusform>%1 of %n target up</numerusform>
            <numerusform>%1 of %n targets up</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert firing|%n alerts firing</source>
        <translation>
            <numerusform>%n alert firing</numerusform>
            <numerusform>%n alerts firing</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert pending|%n alerts pending</source>
        <translation>
            <numerusform>%n alert pending</numerusform>
            <numerusform>%n alerts pending</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n pending for %1 s</source>
        <comment>alerts</comment>
        <translation>
            <numerusform>%n pending for %1 s</numerusform>
            <numerusform>%n pending for %1 s</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>received %n</source>
        <comment>notifications</comment>
        <translation>
            <numerusform>received %n</numerusform>
            <numerusform>received %n</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n notification in %1|%n notifications in %1</source>
        <translation>
            <numerusform>%n notification in %1</numerusform>
            <numerusform>%n notifications in %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>halab check lists %n more case.|halab check lists %n more cases.</source>
        <translation>
            <numerusform>halab check lists %n more case.</numerusform>
            <numerusform>halab check lists %n more cases.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rule|%n rules</source>
        <translation>
            <numerusform>%n rule</numerusform>
            <numerusform>%n rules</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>No configuration helps in the other one.|No configuration helps in the other %n.</source>
        <translation>
            <numerusform>No configuration helps in the other one.</numerusform>
            <numerusform>No configuration helps in the other %n.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n check passed|%n checks passed</source>
        <translation>
            <numerusform>%n check passed</numerusform>
            <numerusform>%n checks passed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n join failed|%n joins failed</source>
        <translation>
            <numerusform>%n join failed</numerusform>
            <numerusform>%n joins failed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You changed too many lines. This challenge allows only %n line.|You changed too many lines. This challenge allows only %n lines.</source>
        <translation>
            <numerusform>You changed too many lines. This challenge allows only %n line.</numerusform>
            <numerusform>You changed too many lines. This challenge allows only %n lines.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You took too many actions. This challenge allows only %n action.|You took too many actions. This challenge allows only %n actions.</source>
        <translation>
            <numerusform>You took too many actions. This challenge allows only %n action.</numerusform>
            <numerusform>You took too many actions. This challenge allows only %n actions.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>new notification|new notifications</source>
        <translation>
            <numerusform>new notification</numerusform>
            <numerusform>new notifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>notification|notifications</source>
        <comment>below their number</comment>
        <translation>
            <numerusform>notification</numerusform>
            <numerusform>notifications</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n scrape fails|%n scrapes fail</source>
        <translation>
            <numerusform>%n scrape fails</numerusform>
            <numerusform>%n scrapes fail</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>scrapes %n target|scrapes %n targets</source>
        <translation>
            <numerusform>scrapes %n target</numerusform>
            <numerusform>scrapes %n targets</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>REPORT.md has %n more reason.|REPORT.md has %n more reasons.</source>
        <translation>
            <numerusform>REPORT.md has %n more reason.</numerusform>
            <numerusform>REPORT.md has %n more reasons.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The export keeps your %n alert.|The export keeps all of your %n alerts.</source>
        <translation>
            <numerusform>The export keeps your %n alert.</numerusform>
            <numerusform>The export keeps all of your %n alerts.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value is to be filled in: %1|%n values are to be filled in: %1</source>
        <translation>
            <numerusform>%n value is to be filled in: %1</numerusform>
            <numerusform>%n values are to be filled in: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert works only after you fill in a value.|%n alerts work only after you fill in a value.</source>
        <translation>
            <numerusform>%n alert works only after you fill in a value.</numerusform>
            <numerusform>%n alerts work only after you fill in a value.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 alerts is lost.|%n of %1 alerts are lost.</source>
        <translation>
            <numerusform>%n of %1 alerts is lost.</numerusform>
            <numerusform>%n of %1 alerts are lost.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n line looks as if it held a secret. README.md names it.|%n lines look as if they held a secret. README.md names them.</source>
        <translation>
            <numerusform>%n line looks as if it held a secret. README.md names it.</numerusform>
            <numerusform>%n lines look as if they held a secret. README.md names them.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n finding may be due to this, and is left out.|%n findings may be due to this, and are left out.</source>
        <translation>
            <numerusform>%n finding may be due to this, and is left out.</numerusform>
            <numerusform>%n findings may be due to this, and are left out.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more thing is not judged.|%n more things are not judged.</source>
        <translation>
            <numerusform>%n more thing is not judged.</numerusform>
            <numerusform>%n more things are not judged.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n restart|%n restarts</source>
        <translation>
            <numerusform>%n restart</numerusform>
            <numerusform>%n restarts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The next hint costs %n point.|The next hint costs %n points.</source>
        <translation>
            <numerusform>The next hint costs %n point.</numerusform>
            <numerusform>The next hint costs %n points.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The lab does this step for you. This costs %n point, and may replace your edits.|The lab does this step for you. This costs %n points, and may replace your edits.</source>
        <translation>
            <numerusform>The lab does this step for you. This costs %n point, and may replace your edits.</numerusform>
            <numerusform>The lab does this step for you. This costs %n points, and may replace your edits.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n point|%n points</source>
        <translation>
            <numerusform>%n point</numerusform>
            <numerusform>%n points</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n finding is left.|%n findings are left.</source>
        <translation>
            <numerusform>%n finding is left.</numerusform>
            <numerusform>%n findings are left.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>about %n minute|about %n minutes</source>
        <translation>
            <numerusform>about %n minute</numerusform>
            <numerusform>about %n minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>For %n alert, only the route was tried.|For %n alerts, only the route was tried.</source>
        <translation>
            <numerusform>For %n alert, only the route was tried.</numerusform>
            <numerusform>For %n alerts, only the route was tried.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert also reaches another receiver.|%n alerts also reach another receiver.</source>
        <translation>
            <numerusform>%n alert also reaches another receiver.</numerusform>
            <numerusform>%n alerts also reach another receiver.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You have solved %n cause, %1 without a hint.|You have solved %n causes, %1 without a hint.</source>
        <translation>
            <numerusform>You have solved %n cause, %1 without a hint.</numerusform>
            <numerusform>You have solved %n causes, %1 without a hint.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Fill in %n value|Fill in %n values</source>
        <translation>
            <numerusform>Fill in %n value</numerusform>
            <numerusform>Fill in %n values</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n failure was simulated, at one moment.|%n failures were simulated, each at one moment.</source>
        <translation>
            <numerusform>%n failure was simulated, at one moment.</numerusform>
            <numerusform>%n failures were simulated, each at one moment.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n failure was simulated.|%n failures were simulated.</source>
        <translation>
            <numerusform>%n failure was simulated.</numerusform>
            <numerusform>%n failures were simulated.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more rule|%n more rules</source>
        <translation>
            <numerusform>%n more rule</numerusform>
            <numerusform>%n more rules</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n typical failure was simulated. The full drill tries more.|%n typical failures were simulated. The full drill tries more.</source>
        <translation>
            <numerusform>%n typical failure was simulated. The full drill tries more.</numerusform>
            <numerusform>%n typical failures were simulated. The full drill tries more.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hint|%n hints</source>
        <translation>
            <numerusform>%n hint</numerusform>
            <numerusform>%n hints</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n page|%n pages</source>
        <comment>on a pager</comment>
        <translation>
            <numerusform>%n page</numerusform>
            <numerusform>%n pages</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more conflict|%n more conflicts</source>
        <translation>
            <numerusform>%n more conflict</numerusform>
            <numerusform>%n more conflicts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rule about the pair|%n rules about the pair</source>
        <translation>
            <numerusform>%n rule about the pair</numerusform>
            <numerusform>%n rules about the pair</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more route|%n more routes</source>
        <translation>
            <numerusform>%n more route</numerusform>
            <numerusform>%n more routes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::Announcer</name>
    <message numerus="yes">
        <source>And %n more.</source>
        <translation>
            <numerusform>And %n more.</numerusform>
            <numerusform>And %n more.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::ExerciseRow</name>
    <message numerus="yes">
        <source>%n minutes</source>
        <translation>
            <numerusform>%n minute</numerusform>
            <numerusform>%n minutes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::ExpressionEditor</name>
    <message numerus="yes">
        <source>%n completion(s)</source>
        <translation>
            <numerusform>%n completion</numerusform>
            <numerusform>%n completions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::FileEditor</name>
    <message numerus="yes">
        <source>… %n more line(s)</source>
        <translation>
            <numerusform>… %n more line</numerusform>
            <numerusform>… %n more lines</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::LabConsentDialog</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::SilenceDialog</name>
    <message numerus="yes">
        <source>Silences %n alert(s) that %1 has now.</source>
        <translation>
            <numerusform>Silences %n alert that %1 has now.</numerusform>
            <numerusform>Silences %n alerts that %1 has now.</numerusform>
        </translation>
    </message>
</context>
</TS>
