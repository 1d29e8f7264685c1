<AuditMessage>
  <EventIdentification EventActionCode="R" EventDateTime="2026-12-14T11:02:09+08:00" EventOutcomeIndicator="0">
    <EventID csd-code="110106" codeSystemName="DCM" originalText="Export"/>
  </EventIdentification>
  <ActiveParticipant UserID="0952" UserIsRequestor="true"/>
  <AuditSourceIdentification AuditSourceID="pacs"/>
  <ParticipantObjectIdentification ParticipantObjectID="ZY2057^^^RIS" ParticipantObjectTypeCode="1" ParticipantObjectTypeCodeRole="1"/>
</AuditMessage>
